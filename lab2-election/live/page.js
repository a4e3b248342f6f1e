import { element } from "./shared/dom.js";

// The part of the page for nodes that elect a coordinator.

export const title = "Coordinators", history = "Latest messages", empty = "There are no messages yet.";
export const legend = "The messages have just been sent.";

const certain = 1000; // how long several nodes must hold the lock, because their reports do not arrive at the same time
let overlap = { holders: "", since: 0 };

// sharing returns the nodes that hold the lock, if there have been several for some time.
function sharing(view) {
  const holders = view.Nodes.flatMap((n, node) => (n.Up && n.Page?.Lock === "holds it" ? [node] : []));
  if (holders.join() !== overlap.holders) overlap = { holders: holders.join(), since: Date.now() };
  return holders.length > 1 && Date.now() - overlap.since >= certain ? holders : [];
}

const coordinator = (n) => (n.Up ? n.Page?.Coordinator ?? -1 : -1);

// summary describes who is the coordinator.
export function summary(view) {
  const followers = new Map();
  view.Nodes.forEach((n, node) => { if (n.Up && !n.Paused) followers.set(coordinator(n), [...(followers.get(coordinator(n)) ?? []), node]); });
  const known = [...followers.keys()].filter((c) => c >= 0), holders = sharing(view);
  const gone = known.length === 1 && view.Nodes[known[0]]?.Here && !view.Nodes[known[0]].Process;
  const parts = [followers.size === 1 && known.length === 1 ? `The coordinator is node ${known[0]}${gone ? ", which is down. No node has noticed it yet" : ""}.`
    : known.length ? `The nodes disagree: ${known.map((c) => `for ${followers.get(c).join(", ")} the coordinator is ${c}`).join("; ")}.` : "There is no coordinator."];
  if (known.length > 1 && !view.Groups?.length) parts.push("No partition separates them, but they may take a while to notice each other.");
  if (holders.length) parts.push(`The nodes ${holders.join(" and ")} hold the lock at the same time!`);
  return parts.join(" ");
}

// latest returns the latest messages of all nodes, the newest first.
export const latest = (view) => view.Nodes.flatMap((n, From) => (n.Messages ?? []).map((m) => ({ From, ...m }))).sort((a, b) => Date.parse(b.Time) - Date.parse(a.Time)).slice(0, 20);

export const item = (m) => element("li", {}, element("time", {}, m.Time.slice(11, 21)), ` ${m.From} → ${m.To}  ${m.Text}`);

// drawing returns the nodes with links to their coordinators.
export function drawing(view) {
  return { nodes: view.Nodes.map((n, node) => {
    const lock = (n.Up && n.Page?.Lock) || "", leads = n.Up && n.Leader, to = coordinator(n);
    return {
      name: `Node ${node}`, short: `${node}`, down: !n.Up, leads, note: !n.Up ? "down" : n.Paused ? "paused" : lock === "holds it" ? "has the lock" : lock ? "waits" : undefined,
      links: view.Nodes[to] && to !== node ? [{ to, kind: "coordinator" }] : [], title: `Node ${node}: ${n.Up ? leads ? "coordinator" : "up" : "down"}`,
    };
  }) };
}

// states describes a node.
export const states = (e) => [["coordinator", e.Coordinator >= 0 ? `${e.Coordinator}` : "unknown"], ...(e.Lock ? [["lock", e.Lock]] : [])];
