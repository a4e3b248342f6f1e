// The student's own variables, for the diagram and for lab debug. fields is a trace.Fields.
//
// A position in the run is {after, at}: the event or step, and the time until which its consequences count.

const notShown = "(not shown)"; // for example, the value of an element after its map has grown too large to list

const isUntil = (change, { after, at }) => change.after < after || change.after === after && change.at <= at;

function addTo(parent, tag, text, className) {
  const child = parent.appendChild(document.createElement(tag));
  if (text !== undefined) child.textContent = text;
  if (className) child.className = className;
  return child;
}

// addToggle adds a button that calls fill with a box below the row, or removes that box.
function addToggle(parent, text, row, fill) {
  const button = addTo(parent, "button", text);
  let box;
  button.type = "button";
  button.setAttribute("aria-expanded", false);
  button.addEventListener("click", () => {
    box?.remove();
    box = box ? undefined : addTo(row, "div", undefined, "opened");
    button.setAttribute("aria-expanded", !!box);
    if (box) fill(box);
  });
  return button;
}

// addPlace adds a line number such as "raft.go:88". A click shows the code around it below the row, and calls onPlace.
export function addPlace(parent, row, fields, place, onPlace) {
  const [file, line] = place.split(":"), text = fields.code?.[file], name = fields.functions?.[place];
  if (text === undefined) return addTo(parent, "span", name ? `${place}, in ${name}` : place, "place");
  const around = 5; // lines
  const button = addToggle(parent, place, row, (box) => {
    if (name) addTo(box, "div", `in ${name}`, "function");
    const code = addTo(box, "pre");
    text.split("\n").forEach((words, i) => {
      if (Math.abs(i + 1 - line) > around) return;
      addTo(code, i + 1 === +line ? "mark" : "span", `${String(i + 1).padStart(4)}  ${words.replaceAll("\t", "  ")}\n`);
    });
    box.scrollIntoView({ block: "nearest" });
    onPlace?.(place);
  });
  button.className = "place";
  if (name) button.title = `in ${name}`;
  return button;
}

// fieldList returns the fields of a node at the position now, or undefined if it has none. Changes since the position
// before are marked and come first. The other fields follow, the one that has changed last first, and constants last.
// A click on a field shows its history; goTo receives a change that the reader selects there.
export function fieldList(fields, node, before, now, { goTo, onPlace }) {
  const changes = fields.changes.filter((c) => c.node === node), values = new Map();
  for (const [i, c] of changes.filter((c) => isUntil(c, now)).entries()) {
    const field = values.get(c.field) ?? {};
    const isInitial = !field.last && !c.place;
    field.recency = isInitial ? -1 : i;
    if (before ? isUntil(c, before) : isInitial) field.old = c;
    field.last = c;
    values.set(c.field, field);
  }
  if (values.size === 0) return undefined;
  const list = document.createElement("ul");
  list.className = "fields";
  for (const [name, { old, last }] of [...values].sort(([, a], [, b]) => b.recency - a.recency)) {
    const changed = old ? old.value !== last.value : !!last.place;
    if (last.value === notShown || !last.value && !changed) continue; // it is out of sight, or disappeared earlier
    const row = addTo(list, "li", undefined, changed ? "changed" : ""), line = addTo(row, "div");
    addToggle(line, name, row, (box) => addHistory(box, changes.filter((c) => c.field === name), last));
    addTo(line, "span", (changed && old?.value ? `${old.value} → ` : "= ") + (last.value ?? "none"));
    if (last.place) addPlace(line, row, fields, last.place, onPlace);
  }
  list.prepend(...list.querySelectorAll(".changed"));
  return list;

  function addHistory(box, history, present) {
    const list = addTo(box, "ol");
    for (const c of history) {
      const row = addTo(list, "li", undefined, c === present ? "present" : ""), line = addTo(row, "div");
      const time = addTo(line, "button", `${(c.at / 1e9).toFixed(3)}s`);
      time.type = "button";
      time.addEventListener("click", () => goTo(c));
      addTo(line, "span", c.value ?? "none");
      if (c.place) addPlace(line, row, fields, c.place, onPlace);
    }
    list.scrollTop = list.querySelector(".present").offsetTop - list.clientHeight / 2;
  }
}
