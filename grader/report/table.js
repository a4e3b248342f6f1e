
// The table of students on the class page. The query of the address has the search, the filters and the order.

const byId = id => document.getElementById(id);
const data = JSON.parse(byId("data").textContent);
const form = byId("filters"), table = byId("table");
const rows = new Map(data.students.map((student, i) => [student, table.tBodies[0].rows[i]]));
const heads = [...table.tHead.rows[0].cells];
const currentQuery = () => new URLSearchParams(location.search);

// show updates the page from the address.
function show() {
  const query = currentQuery(), students = select(data, query);
  for (const name of ["q", ...FILTERS]) form.elements[name].value = query.get(name) ?? "";
  table.tBodies[0].replaceChildren(...students.map(s => rows.get(s)));
  for (const link of table.tBodies[0].querySelectorAll("a")) link.search = suffixOf(query);
  byId("count").textContent = students.length + " of " + data.students.length;
  byId("nobody").hidden = students.length > 0;
  const {column, direction} = orderOf(data, query);
  for (const head of heads) head.removeAttribute("aria-sort");
  heads[column].setAttribute("aria-sort", direction > 0 ? "ascending" : "descending");
  showChosen(query);
}

// showChosen explains the rule and the test of the filter, each with a run for the lecture.
function showChosen(query) {
  byId("chosen").replaceChildren();
  for (const filter of ["rule", "test"]) {
    const choice = data.choices[filter].find(c => c.name === query.get(filter));
    if (!choice) continue;
    const card = add(byId("chosen"), "div", "", {className: "card chosen"});
    const about = add(card, "p");
    add(about, "b", choice.name);
    about.append(" " + (choice.about ?? "") + " ");
    if (choice.href) add(about, "a", filter === "rule" ? "Handout" : "Source", {href: choice.href, className: "small"});
    if (!choice.run) continue;
    const run = add(card, "p", "", {className: "small"});
    const words = choice.run.short ? "Show a short run" : "Show the shortest run";
    const link = add(run, "a", words, {href: choice.run.href, className: "lecture"});
    link.addEventListener("click", showRun);
    const purpose = choice.run.anonymous ? " (anonymous, so you can use it in a lecture): " : " (shows the student's name): ";
    add(run, "span", purpose + choice.run.text, {className: "soft"});
  }
}

// showRun shows a diagram over the whole page, so that neither the table nor the address names a student.
function showRun(event) {
  event.preventDefault();
  byId("lecture").querySelector("iframe")?.remove();
  add(byId("lecture"), "iframe", "", {title: "The diagram of the run", allowFullscreen: true, src: event.target.href});
  byId("lecture").showModal();
}

// change sets one value in the address.
function change(name, value) {
  const query = currentQuery();
  if (value) query.set(name, value); else query.delete(name);
  history.replaceState(null, "", location.pathname + suffixOf(query) + "#students");
  show();
}

function wireFilters() {
  for (const filter of FILTERS) {
    data.choices[filter].forEach((choice, i) => {
      const count = data.students.filter(s => s.has[filter]?.includes(i)).length;
      add(form.elements[filter], "option", `${choice.label ?? choice.name} (${count})`, {value: choice.name});
    });
  }
  form.addEventListener("input", event => change(event.target.name, event.target.value));
  form.addEventListener("submit", event => event.preventDefault());
  form.elements.q.addEventListener("keydown", event => {
    if (event.key === "Enter") table.tBodies[0].querySelector("a")?.click();
  });
  byId("all").addEventListener("click", () => go(""));
  form.hidden = false;
}

function wireSorting() {
  heads.forEach((head, i) => {
    const button = Object.assign(document.createElement("button"), {type: "button"});
    button.append(...head.childNodes);
    head.append(button);
    button.addEventListener("click", () => {
      const ascending = head.getAttribute("aria-sort") === "ascending";
      change("sort", (ascending ? "-" : "") + data.columns[i].name);
    });
  });
}

// go replaces the whole query, and moves to the table.
function go(search) {
  history.pushState(null, "", location.pathname + search + "#students");
  show();
  byId("students").scrollIntoView();
  (byId("chosen").querySelector(".lecture") ?? byId("list")).focus({preventScroll: true});
}

// Links to a selection work without loading the page again.
addEventListener("click", event => {
  const link = event.target.closest('a[href^="?"]');
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  go(link.search);
});
addEventListener("popstate", show);
addEventListener("message", ({source, data}) => { // keys that are pressed in the diagram don't reach this page
  if (data.escape && source === byId("lecture").querySelector("iframe")?.contentWindow) byId("lecture").close();
});
onKey("/", () => {
  byId("students").scrollIntoView();
  form.elements.q.focus();
});
wireFilters();
wireSorting();
show();
