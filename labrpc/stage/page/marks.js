// This file finds what a violation's marks point at. A mark is described in package about. Nothing here looks at the
// violation's sentence.

// addMarks gives each node of a scene its marks, with their places in the violation, and the values that were compared.
export function addMarks(nodes, marks) {
  nodes.forEach((n, id) => {
    const own = marks.map((m, place) => ({ ...m, place })).filter((m) => m.node === id || m.node < 0);
    n.marks = own.flatMap((m) => (m.command ? indexesOf(m.command, n.log).map((index) => ({ index, isQuiet: m.node < 0 })) : [m]));
    const stated = Object.fromEntries(own.filter((m) => m.value).map((m) => [m.state, m.value]));
    const listing = Object.fromEntries(own.filter((m) => m.item && (m.absent || m.state in n.facts)).map((m) => [m.state, n.facts[m.state] ?? ""]));
    n.facts = { ...n.facts, ...listing, ...stated };
    for (const key of Object.keys(stated)) delete n.sources[key];
  });
}

// indexesOf returns the first and the last index at which a log holds a command.
function indexesOf(command, log) {
  const all = log?.commands.flatMap((commands, i) => (commands?.includes(command) ? [log.from + i + 1] : [])) ?? [];
  return all.length > 2 ? [all[0], all.at(-1)] : all;
}

// markedIndexes returns the indexes that the nodes' marks point at. Those that the violation names come first.
export function markedIndexes(nodes) {
  const marks = nodes.flatMap((n) => n.marks.filter((m) => m.index));
  return [...new Set(marks.toSorted((a, b) => !!a.isQuiet - !!b.isQuiet).map((m) => m.index))];
}

// withRequests returns the cited messages, with the request of each reply if there is room.
export function withRequests(cited, sent, room) {
  const requestOf = (reply) => reply.call && !cited.some((m) => !m.reply && m.call === reply.call) && sent.find((m) => !m.reply && m.call === reply.call);
  const all = [...new Set(cited.flatMap((m) => [m.reply && requestOf(m), m].filter(Boolean)))];
  return all.length <= room ? all : cited;
}
