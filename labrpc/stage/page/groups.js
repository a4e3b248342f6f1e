// This file turns the scene of a run with groups (see trace.Groups) into one with a box for each group. The comment of
// stage.js describes a scene, and boxes.js draws a box.

const mostNeeding = 3; // clients whose arrows to the groups that they need have room
const drawnStates = ["shards", "moves", "last move here", "network", "open call"]; // of trace.Groups; the rows don't repeat them

const itemsOf = (node, key) => node.data[key]?.items ?? [];
const without = (facts, keys) => Object.fromEntries(Object.entries(facts).filter(([key]) => !keys.includes(key)));

// membersOf gives the servers of a group their roles. One that claims to lead is deposed if the test has cut it off from
// its followers, or if another server leads a later term.
function membersOf(servers) {
  const newest = Math.max(0, ...servers.filter((n) => n.leads).map((n) => n.term));
  return servers.map((n) => {
    const deposed = !n.down && (n.facts.network === "deposed" || n.leads && n.term < newest);
    const role = n.down ? "down" : deposed ? "deposed" : n.leads && "leader";
    const title = [n.name, n.term > 0 && `term ${n.term}`, role].filter(Boolean).join(", ");
    return { ...n, deposed, leads: n.leads && !deposed, title, note: undefined, links: [] };
  });
}

// boxOf returns the node that stands for a group. If a violation marks all of its servers alike, it is about the group.
function boxOf(name, servers, placeOf) {
  const members = membersOf(servers), [first] = members, leader = members.find((n) => n.leads);
  const isCut = first.facts.network === "cut off", down = members.every((n) => n.down);
  const isKnown = members.every((n) => n.down || !n.unread);
  const faults = members.flatMap((n) => (n.deposed ? [`${n.name} is deposed`] : n.down && !down ? [`${n.name} is down`] : []));
  const whole = down ? "down" : isCut && "cut off", deposed = members.find((n) => n.deposed);
  if (isCut) faults.unshift("cut off");
  const facts = {
    leader: leader ? `${leader.name}, term\u00a0${leader.term}` : isKnown ? "nobody" : "not read",
    shards: first.facts.shards ?? "",
    ...first.facts["last move here"] && { "last move here": first.facts["last move here"] },
    ...faults.length > 0 && { faults: faults.join(", ") },
  };
  return {
    name, members, down, isCut, facts, title: `${name}, leader: ${facts.leader}, shards: ${facts.shards}`,
    note: whole || deposed && `${deposed.short} is deposed` || isKnown && !leader && "no leader" || undefined,
    shards: itemsOf(first, "shards").map((item) => ({ name: item.name, isUnsure: !!item.remark })),
    moves: itemsOf(first, "moves").map((item) => ({ to: placeOf(item.name), shard: item.remark })),
    cited: members.some((n) => n.cited), isWhole: members.every((n) => n.cited),
    changed: [members.some((n) => n.changed.includes("leads")) && "leader", first.changed.includes("shards") && "shards"],
  };
}

// clientOf returns a node outside of the groups, with the name of its open call, and links to the groups that this needs.
function clientOf(n, showsNeeds, placeOf) {
  const isCut = n.facts.network === "cut off", call = n.facts["open call"];
  const links = showsNeeds ? itemsOf(n, "needs").map((item) => ({ to: placeOf(item.name), kind: "needs" })) : [];
  const facts = { ...without(n.facts, [...drawnStates, "needs"]), ...call && { needs: n.facts.needs }, ...isCut && { network: "cut off" } };
  return { ...n, links, facts, isCut, note: n.note ?? (isCut ? "cut off" : call) };
}

// rowsOf returns the nodes for the tables: the groups, the servers that have states of their own if they lead or are
// marked, and the clients. At a violation, only the clients that it marks or that have open calls get a row.
function rowsOf(boxes, clients, wrong) {
  const servers = boxes.flatMap((box) => box.members).map((n) => ({ ...n, facts: without(n.facts, drawnStates) }));
  const hasRow = (n) => Object.keys(n.facts).length > 0 && (n.leads || n.deposed || n.marks?.some((m) => m.state));
  const nodes = [...boxes, ...servers.filter(hasRow), ...clients.filter((n) => !wrong || n.cited || n.facts.needs)];
  return { nodes, wrong: wrong && { ...wrong, nodes: [...nodes.keys()].filter((i) => nodes[i].cited) } };
}

// withBoxes returns a scene in which the groups come first, followed by all other nodes.
export function withBoxes(scene, groups) {
  const { nodes, wrong } = scene, placeOf = (name) => groups.findIndex((g) => g.name === name);
  const groupOf = (id) => groups.findIndex((g) => g.nodes.includes(id)), others = [...nodes.keys()].filter((id) => groupOf(id) < 0);
  const place = (id) => (id < 0 ? -1 : groupOf(id) >= 0 ? groupOf(id) : groups.length + others.indexOf(id));
  const moved = (m) => m && { ...m, from: place(m.from ?? -1), to: place(m.to ?? -1) };

  const open = others.map((id) => nodes[id]).filter((n) => "needs" in n.facts), marked = open.filter((n) => n.cited);
  const needing = marked.length === 0 && open.length <= mostNeeding ? open : marked.slice(0, mostNeeding);
  const boxes = groups.map((g) => boxOf(g.name, g.nodes.map((id) => nodes[id]), placeOf));
  const clients = others.map((id) => clientOf(nodes[id], needing.includes(nodes[id]), placeOf));
  const moves = boxes.flatMap((box, from) => box.moves.map(({ to, shard }) => ({
    id: `move ${shard} ${from} ${to}`, from, to, word: shard, title: `Shard ${shard} is moving from ${box.name} to ${boxes[to].name}`,
  })));
  return {
    ...scene, moves, nodes: [...boxes, ...clients], rows: rowsOf(boxes, clients, wrong),
    messages: scene.messages.map(moved), step: moved(scene.step), clock: undefined,
    wrong: wrong && { ...wrong, nodes: [...new Set(wrong.nodes.map(place))], messages: wrong.messages.map(moved) },
  };
}
