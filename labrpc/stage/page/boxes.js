// The places and the drawing of the nodes that stand for groups. groups.js creates them.

import { classes, colour, shape } from "./elements.js";

const half = { x: 70, y: 58 }; // of a box
const archHeight = 180; // of the half of an ellipse on which the boxes stand
const floor = { y: 205, gap: 130 }; // the row of the other nodes

export const crownShape = "M-15,0 L-18,-17 L-8,-9 L0,-21 L8,-9 L18,-17 L15,0 z";

// placesWithBoxes returns the middle of each node, and the half size of each box. The boxes form an arch over the other
// nodes, and messages are in the room between them. r is the radius of the other nodes.
export function placesWithBoxes(nodes, narrow) {
  const arch = { x: narrow ? 150 : 215, y: archHeight }, widest = 2 * arch.x + half.x;
  const boxes = nodes.filter((n) => n.members).length, others = nodes.length - boxes;
  const gap = Math.min(floor.gap, widest / Math.max(1, others - 1));
  const places = nodes.map((n, i) => {
    if (!n.members) return { x: (i - boxes - (others - 1) / 2) * gap, y: floor.y, isInRow: true };
    const angle = boxes > 1 ? Math.PI * i / (boxes - 1) : Math.PI / 2;
    return { x: -arch.x * Math.cos(angle), y: 10 - arch.y * Math.sin(angle), half };
  });
  places[-1] = { x: 0, y: 0 };
  const right = Math.max(arch.x + half.x, (others - 1) / 2 * gap + 40) + 6;
  const frame = { left: -right, right, top: Math.min(...places.map((p) => p.y)) - half.y - 28, bottom: floor.y + 62 };
  return { places, frame, r: Math.min(28, 0.48 * gap) };
}

// betweenBoxes returns the place of a message from one box to another, which is below the arch. A shard that moves to the
// next box goes around the outside if it can, where no message is in its way.
export function betweenBoxes(a, b, isShard) {
  const [upper, lower] = a.y < b.y ? [a, b] : [b, a], isAbove = lower.y - upper.y > half.y && upper.x * lower.x > 0;
  if (!isShard || !isAbove) return { x: 0.15 * (a.x + b.x), y: 0.2 * (a.y + b.y) };
  const out = a === lower ? 0.6 : 0.25; // shards that swap places don't meet
  return { x: lower.x + Math.sign(lower.x) * out * half.x, y: upper.y + (0.6 - out) * half.y };
}

// sideBySide returns the x of one of count things around a middle. They move closer together if the box is too narrow.
const sideBySide = (middle, i, count, gap) => middle + (i - (count - 1) / 2) * Math.min(gap, (2 * half.x - 8) / count);

function drawMember(n, x, y) {
  const r = 17;
  return shape("g", { class: classes("place member", colour(n.term), n.leads && "leads", n.down && "down", n.deposed && "deposed", n.cited && "cited") },
    shape("title", {}, n.title),
    shape("circle", { class: "body", cx: x, cy: y, r }),
    (n.leads || n.deposed) && shape("path", { class: "crown", transform: `translate(${x} ${y - r - 2}) scale(0.6)`, d: crownShape }),
    shape("text", { class: "short", x, y }, n.short));
}

function drawShard({ name, isUnsure }, x, y) {
  return shape("g", { class: classes("shard", isUnsure && "unsure") },
    shape("rect", { x: x - 13, y: y - 12, width: 26, height: 24, rx: 3 }), shape("text", { x, y: y - 1 }, name));
}

// drawBox draws a group with its servers and its shards. Its note stands at the place note.
export function drawBox(n, { x, y }, note, kind) {
  return shape("g", { class: classes("box", kind, n.isWhole && "whole", (n.isCut || n.down) && "apart") },
    shape("rect", { class: "frame", x: x - half.x, y: y - half.y, width: 2 * half.x, height: 2 * half.y, rx: 10 }),
    shape("text", { class: "name", x, y: y - half.y + 14 }, n.name),
    ...n.members.map((member, i) => drawMember(member, sideBySide(x, i, n.members.length, 43), y + 3)),
    ...n.shards.map((shard, i) => drawShard(shard, sideBySide(x, i, n.shards.length, 31), y + half.y - 19)),
    n.note && shape("text", { class: "note", ...note }, n.note));
}
