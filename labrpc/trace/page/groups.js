
// The groups of a run (see trace.Groups). While their protocol is folded, the lanes of a group are close together in one
// box, and share the room for their labels.

/* global make, element, fit, measure, TEXT */
/* exported readGroups, slotsOf, reignsOf, drawBoxes, drawShardNews, drawBoxHead, updateBoxHeads, BESIDE */

const BESIDE = 17; // distance between the lanes in a box

// readGroups adds what the diagram needs to know about groups to its data:
//
//	boxOf:    the group of each node that has one
//	eras:     [{from, nodes: [{down, leads, shards, letters, network}]}]  the states from an event on
//	shardsAt: by event, the groups whose shards it has changed
//
// It describes cuts by their effects, because their own texts list all nodes. Several at one time become one.
function readGroups(data) {
  data.boxOf = new Map((data.groups?.all ?? []).flatMap(group => group.nodes.map(node => [node, group])));
  data.eras = data.groups ? erasOf(data) : [];
  data.shardsAt = new Map();
  data.eras.slice(1).forEach(({from, nodes}, k) => {
    const changed = key => [...nodes.keys()].filter(node => nodes[node][key] !== data.eras[k].nodes[node][key]);
    const groups = new Set(changed("shards").map(node => data.boxOf.get(node)));
    if (groups.size > 0) data.shardsAt.set(from, [...groups].map(group => ({group, ...nodes[group.nodes[0]]})));
    if (data.events[from].kind === "partition") describeCut(data, from, changed("network"), nodes);
  });
}

// lettersOf returns the short form of a list of shards, in which "b?" may also be elsewhere.
const lettersOf = json => JSON.parse(json || "{}").items?.map(({name, remark}) => name + (remark ? "?" : "")).join(" ") ?? "";

function erasOf(data) {
  const keys = ["leads", "shards", "network"], states = data.states ?? [], eras = [];
  let nodes = data.nodes.map((_, node) => ({down: !!data.down?.includes(node)})), next = 0;
  const set = (node, key, value) => { if (nodes[node] && nodes[node][key] !== value) nodes = nodes.with(node, {...nodes[node], [key]: value}); };
  data.events.forEach((e, i) => {
    if (e.kind === "crash" || e.kind === "restart") set(e.node, "down", e.kind === "crash");
    for (; next < states.length && states[next][0] <= e.id; next++) {
      const [, node, key, value, , json] = states[next];
      if (keys.includes(data.words[key])) set(node, data.words[key], data.words[value]);
      if (data.words[key] === "shards") set(node, "letters", lettersOf(data.words[json]));
    }
    if (eras.at(-1)?.nodes !== nodes) eras.push({from: i, nodes});
  });
  return eras;
}

function describeCut(data, i, changed, nodes) {
  const sentences = changed.map(node => {
    const group = data.boxOf.get(node), {network} = nodes[node];
    const isWhole = group?.nodes.every(other => changed.includes(other) && nodes[other].network === network);
    return (isWhole ? group.name : data.nodes[node]) + " is " + network;
  });
  if (sentences.length === 0) return;
  data.events[i].effect = [...new Set(sentences)].join(", ");
  for (let j = i + 1; data.events[j]?.at === data.events[i].at; j++) data.events[j].internal ||= data.events[j].kind === "partition";
}

// slotsOf returns for each lane the first lane of its box, or the lane itself.
function slotsOf(data, isBoxed) {
  return data.lanes.map(({node}, l) => {
    const group = isBoxed && data.boxOf.get(node);
    return group ? data.lanes.findIndex(other => group.nodes.includes(other.node)) : l;
  });
}

const roleOf = ({leads, down, network}) => down ? "down" : leads !== "true" ? "" : network === "deposed" ? "deposed" : "leader";

// reignsOf returns the intervals in which servers claim to lead.
function reignsOf(data, y, height) {
  return [...data.boxOf.keys()].flatMap(node => {
    const turns = data.eras.filter((era, k) => k === 0 || roleOf(era.nodes[node]) !== roleOf(data.eras[k - 1].nodes[node]));
    return turns.map((era, k) => ({
      lane: data.lane.get(node), role: roleOf(era.nodes[node]), top: era.from > 0 ? y[era.from] : 0, bottom: turns[k + 1] ? y[turns[k + 1].from] : height,
    })).filter(({role}) => role === "leader" || role === "deposed");
  });
}

// spanOf returns the positions of a group's first and last visible lanes, or undefined.
function spanOf(data, group, columns) {
  const all = group.nodes.map(node => columns.x[data.lane.get(node)]).filter(x => x !== undefined);
  return all.length > 0 ? {left: all[0], right: all.at(-1)} : undefined;
}

// drawBoxes draws the groups' boxes and their leaders' bars between two heights.
function drawBoxes(svg, g, data, columns, zoom, top, bottom) {
  for (const group of g.isBoxed ? data.groups.all : []) {
    const span = spanOf(data, group, columns);
    if (span) make(svg, "rect", {class: "box", x: span.left - 8, y: top, width: span.right - span.left + 16, height: bottom - top});
  }
  for (const reign of g.reigns) {
    const x = columns.x[reign.lane], y1 = Math.max(top, reign.top * zoom), y2 = Math.min(bottom, reign.bottom * zoom);
    if (x !== undefined && y1 < y2) make(svg, "line", {class: "reign " + reign.role, x1: x, x2: x, y1, y2});
  }
}

// drawShardNews writes a group's shards beside it, wherever they change.
function drawShardNews(svg, g, data, columns, zoom, top, bottom) {
  for (const [i, changes] of data.shardsAt) {
    const y = g.y[i] * zoom;
    if (!g.shown[i] || y < top || y > bottom) continue;
    for (const {group, shards, letters} of changes) {
      const span = spanOf(data, group, columns);
      if (!span) continue;
      const news = make(svg, "g", {class: "shards"}), width = span.right - span.left + columns.laneWidth - TEXT;
      make(news, "title", {}, "The shards of " + group.name + ": " + shards);
      make(news, "line", {x1: span.left - 8, x2: span.right + 8, y1: y + 7, y2: y + 7});
      const text = ["shards: " + shards, shards].find(text => measure(text, true) <= width) ?? fit(letters, width, true);
      if (zoom >= 1) make(news, "text", {x: span.left - 5, y: y + 3}, text);
    }
  }
}

// drawBoxHead adds the head of a group's box. updateBoxHeads fills it.
function drawBoxHead(heads, data, group, columns) {
  const span = spanOf(data, group, columns), head = element(heads, "span", undefined, "box");
  head.dataset.group = data.groups.all.indexOf(group);
  head.style.left = columns.axis + span.left - 8 + "px";
  head.style.width = span.right - span.left + columns.laneWidth - 4 + "px";
  element(head, "div");
  const line = element(head, "div", undefined, "members");
  for (const node of group.nodes.filter(node => columns.x[data.lane.get(node)] !== undefined)) {
    const member = element(line, "i", node);
    member.style.width = BESIDE + "px";
    member.dataset.node = node;
  }
  element(line, "b");
}

// updateBoxHeads shows the groups' shards and leaders as they are at event i.
function updateBoxHeads(heads, data, i) {
  const era = data.eras.findLast(({from}) => from <= i);
  for (const head of era ? heads.querySelectorAll(".box") : []) {
    const group = data.groups.all[head.dataset.group], {shards, letters} = era.nodes[group.nodes[0]];
    const roles = ["leader", "deposed"].flatMap(role => group.nodes.filter(node => roleOf(era.nodes[node]) === role)
      .map(node => role + " " + node)).join(", ");
    const hasRoom = measure(group.name + ": " + roles, true) <= parseFloat(head.style.width);
    head.firstChild.textContent = group.name + (roles && hasRoom ? ": " + roles : "");
    head.querySelector("b").textContent = letters ?? "";
    head.title = [group.name, shards && "shards: " + shards, roles].filter(Boolean).join("; ");
    for (const member of head.querySelectorAll("i")) member.className = roleOf(era.nodes[member.dataset.node]);
  }
}
