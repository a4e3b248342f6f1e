// This script turns the page of a lesson into a player. The page defines pictures: {names, stops}, with a stop for each
// numbered item (see labcheck/facts_test.go). Without scripts, the page remains a story.
//
// stage.With puts it into one scope with stage.js and scene.js, so its names must differ from theirs.

const main = document.querySelector("main");
const sections = ["story", "question", "without", "with", "yours"];

// beside turns a state and its data into the note beside its node. A state with an entry here needs no table. If a node has
// several of these states, the first one is shown.
const beside = {
  stores: (value) => value,
  time: (value) => `clock: ${value}`,
  request: (value) => `waits for no. ${value}`,
  vote: (value) => (value === "none" ? "disk: no vote" : `disk: vote for ${value.replace("server ", "")}`),
  configuration: (value, data) => data?.parts.map(rangeOf).join(" and ") ?? value,
  result: (value) => `returns ${value}`,
  wants: (value) => `wants ${value}`,
  keys: (value, data) => data?.items.map((item) => item.text).join(", ") ?? (value === "none" ? 'x = ""' : value),
  "waits for": (value) => (value === "none" ? "" : "waits"),
};

// rangeOf returns a text such as "0–2", or "0, 2" if the numbers are not consecutive.
function rangeOf(numbers) {
  const consecutive = numbers.length > 1 && numbers.every((n, i) => n === numbers[0] + i);
  return consecutive ? `${numbers[0]}–${numbers.at(-1)}` : numbers.join(", ");
}

// atRest returns a stop without the messages that have arrived, and without emphasis.
const atRest = (stop) => ({ nodes: stop.nodes, cutOff: stop.cutOff, messages: stop.messages?.filter((m) => m.delayed) });

// readSlides returns a slide for each numbered item, and one for each section without a list, which keeps the last picture.
function readSlides() {
  const all = [], stops = [...pictures.stops], copy = (node) => node.cloneNode(true);
  main.querySelectorAll("h2").forEach((heading, i) => {
    const slide = { section: sections[i], heading: heading.textContent }, blocks = [];
    for (let e = heading.nextElementSibling; e && !e.matches("h2, nav"); e = e.nextElementSibling) blocks.push(e);
    if (!blocks[0].matches("ol")) {
      all.push({ ...slide, text: blocks.map(copy), stop: atRest(all.at(-1).stop) });
      return;
    }
    for (const item of blocks[0].children) all.push({ ...slide, text: [tag("p", {}, ...[...item.childNodes].map(copy))], stop: stops.shift() });
  });
  return all;
}

const slides = readSlides();
const question = slides.find((s) => s.section === "question");
const damage = slides.findLast((s) => s.section === "without");

// columns are the states that need a table, in the order in which the lesson names them.
const named = new Set(pictures.stops.flatMap((s) => s.about ?? []).map((f) => f.key));
const columns = [...named].filter((key) => !(key in beside || key in notes || inPicture.includes(key) || ["fingers", "clock", "ids", "skipped"].includes(key)));
const hasTables = columns.length > 0 || pictures.stops[0].nodes.some((n) => n.states?.log);

// usesOf returns an arrow for each key of a stop's transactions.
const usesOf = (stop) => stop.nodes.flatMap((n, from) => (JSON.parse(n.data?.transaction ?? "{}").uses ?? []).map(({ node, key, written }) =>
  ({ from, to: node, word: `${written ? "writes" : "reads"} ${key}`, next: written })));

// cast are the nodes that a lesson on transactions draws. It is empty in other lessons, which draw all nodes.
const cast = [...new Set(pictures.stops.flatMap(usesOf).flatMap((m) => [m.from, m.to]))].sort((a, b) => a - b);

// adapt reduces a node of a scene to what a stop is about.
function adapt(node, id, stop) {
  const { states = {} } = stop.nodes[id], about = (stop.about ?? []).filter((f) => f.node === id).map((f) => f.key);
  const noted = Object.keys(beside).find((k) => k in states);
  if (noted) node.note = [node.down && "down", beside[noted](states[noted], node.data[noted])].filter(Boolean).join(", ");
  node.note ||= node.name.replace(/ \d+$/, "").replace("host", "client");
  node.facts = Object.fromEntries(columns.filter((k) => k in node.facts).map((k) => [k, node.facts[k]]));
  node.changed = about;
  if (states.ids) Object.assign(node.log, { ids: node.data.ids.items.map((id) => `id ${id.name}`), skipped: Number(states.skipped) });
  node.links = node.links.filter((link) => link.next);
  if (about.includes("fingers")) node.links.push(...node.data.fingers.items.map(({ name }) => ({ to: Number(name), kind: "finger" })));
  const joinsRing = pictures.stops.some((s) => (s.nodes[id].states?.successors ?? "none") !== "none");
  node.aside = joinsRing && (4 * id / stop.nodes.length) % 2 === 1; // at the left or right, a note below would cover the ring
}

// pictureOf returns the scene of a stop. If it is damaged, the nodes that its facts name are marked, and so are
// the messages to the clients among them.
function pictureOf(stop, damaged) {
  const { messages = [], cutOff = [] } = stop, { names } = pictures;
  const { nodes } = sceneOf({ names, moments: [{ nodes: stop.nodes.map((n) => ({ states: {}, ...n })) }], messages: [] }, 0);
  nodes.forEach((node, id) => {
    adapt(node, id, stop);
    node.damaged = damaged && node.changed.length > 0;
  });
  const others = [...names.keys()].filter((id) => !cutOff.includes(id));
  const arrived = messages.filter((m) => !m.delayed);
  const isDialogue = arrived.some((m) => m.from !== arrived[0].from && m.to !== arrived[0].to); // then their order matters
  const drawn = messages.map((m) => {
    const lost = cutOff.includes(m.from) !== cutOff.includes(m.to);
    const word = isDialogue && !m.delayed ? `${"①②③④"[arrived.indexOf(m)]} ${m.word}` : m.word;
    return { ...m, id: `${m.from} ${m.to} ${m.word}`, next: !m.delayed, lost, word, damaged: nodes[m.to].damaged && nodes[m.to].guest };
  });
  if (cast.length > 0) {
    const uses = usesOf(stop).map((m) => ({ ...m, id: `${m.from} ${m.word}`, isUse: true }));
    return { ...withOnly(cast, { nodes, messages: [...drawn, ...uses], sources: [] }), sources: [], groups: [], large: true };
  }
  const wall = cutOff.length > 0;
  return { nodes, groups: wall ? [cutOff, others] : [], wall, messages: drawn, large: true };
}

// keyOf explains the lines of a scene.
function keyOf({ nodes, wall, messages }) {
  return [
    wall && "Messages can't cross the dashed red line.",
    messages.some((m) => m.delayed && !m.lost) && "The dashed message is still in flight.",
    nodes.some((n) => n.links.length) && "The thick arrows point to successors.",
  ].filter(Boolean).join(" ");
}

// inWords describes the drawing of a scene for a screen reader. The tables can be read as they are.
function inWords({ nodes, groups, messages }) {
  const name = (id) => nodes[id].name;
  const sentences = nodes.filter((n) => !n.away).map((n) => {
    const links = n.links.map((link) => `${link.kind} ${name(link.to)}`);
    return [n.name, n.leads && n.note !== "leader" && "leader", n.term > 0 && `term ${n.term}`, n.note, ...links].filter(Boolean).join(", ");
  });
  if (groups.length) sentences.push(`cut off from the others: ${groups[0].map(name).join(" and ")}`);
  for (const m of messages.filter((m) => m.isUse)) sentences.push(`${name(m.from)} ${m.word}`);
  for (const m of messages.filter((m) => !m.isUse)) sentences.push(`${m.lost ? "lost " : m.delayed ? "delayed " : ""}message from ${name(m.from)} to ${name(m.to)}: ${m.word}`);
  return `${sentences.map(capital).join(". ")}.`;
}

let current = 0;
const back = tag("button", { "aria-label": "Back", click: () => goTo(current - 1) }, "◀ Back");
const next = tag("button", { class: "next", click: () => goTo(current + 1) });
// The marks are for the mouse. With the keyboard, they would stand between the two buttons.
const marks = slides.map((s, k) => tag("i", { class: s.section, title: s.heading, click: () => goTo(k) }));
const caption = tag("div", { role: "status" });
const picture = tag("div");
const stage = newStage(picture);
const key = tag("p", { class: "key" });

// build puts the player in place of the text, which moves into a fold.
function build() {
  const header = tag("header", {}, main.querySelector("h1"), main.querySelector("h1 + p"));
  main.querySelector("p").remove(); // it explains where to find the pictures
  main.querySelector("nav")?.remove();
  const text = tag("details", { class: "handout" }, tag("summary", {}, "The whole lesson as text"), ...main.childNodes);
  const buttons = tag("nav", { "aria-label": "Stops" }, back, tag("span", { "aria-hidden": "true" }, ...marks), next);
  main.replaceChildren(header, buttons, caption, picture, text);
  main.classList.remove("handout");
  document.body.classList.add("lesson");
  picture.classList.toggle("alone", !hasTables);
  picture.querySelector("svg").setAttribute("role", "img");
  picture.querySelector("svg").after(key);
}

// showCaption shows the text of a slide, and the buttons that lead on from it.
function showCaption(k) {
  const slide = slides[k];
  marks.forEach((mark, i) => mark.classList.toggle("current", i === k));
  back.setAttribute("aria-disabled", k === 0); // a disabled button would lose the focus
  next.setAttribute("aria-disabled", k === slides.length - 1);
  const label = slide === question ? "Without the rule" : slide === damage ? "Again, with the rule" : "Next";
  next.setAttribute("aria-label", label);
  next.textContent = `${label} ▶`;
  caption.className = classes("caption", slide.section, slide === damage && "damage");
  caption.replaceChildren(tag("h2", {}, slide.heading, tag("small", {}, ` ${k + 1} of ${slides.length}`)), ...slide.text);
}

async function goTo(k) {
  const slide = slides[k];
  if (!slide) return;
  const left = slides[current], forwards = k === current + 1, scene = pictureOf(slide.stop, slide === damage);
  current = k;
  history.replaceState(null, "", `#${k + 1}`);
  showCaption(k);
  picture.querySelector("svg").setAttribute("aria-label", inWords(scene));
  key.textContent = keyOf(scene);
  // The messages fly one after another, over the picture before them. The second ending begins at the question.
  const flying = forwards ? scene.messages.filter((m) => !m.delayed) : [];
  if (flying.length) {
    const before = { ...pictureOf(atRest((left === damage ? question : left).stop)), groups: scene.groups, wall: scene.wall };
    await stage.show(before);
    for (const step of flying) if (current === k) await stage.show({ ...before, step }, 700);
  }
  if (current === k) await stage.show(scene);
  if (current === k) main.dataset.stop = k + 1; // for tests
}

// inAddress returns the slide that the address names, such as #3.
const inAddress = () => Number(location.hash.slice(1)) - 1;

// stepOf returns how many stops a key moves. Presentation remotes send Page Up and Page Down. While the whole text is
// open, these keys and the space bar scroll as usual.
function stepOf(e) {
  if (e.altKey || e.ctrlKey || e.metaKey || e.shiftKey) return 0;
  if (e.key === " " && e.target.closest("button, summary")) return 0; // it presses the button
  const paging = main.querySelector("details").open ? {} : { PageUp: -1, PageDown: 1, " ": 1 };
  return { ArrowLeft: -1, ArrowRight: 1, ...paging }[e.key] ?? 0;
}

build();
document.addEventListener("keydown", (e) => {
  const by = stepOf(e);
  if (!by) return;
  e.preventDefault();
  goTo(current + by);
});
addEventListener("hashchange", () => goTo(inAddress()));
current = slides[inAddress()] ? inAddress() : 0;
goTo(current);
