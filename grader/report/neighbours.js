
// showNeighbours adds links and keys to the staff's page of a student. They lead to the previous and the next student
// of the selection in the address, and back to the class page.
function showNeighbours(data) {
  const nav = document.querySelector(".neighbours"), back = nav.querySelector("a");
  const query = new URLSearchParams(location.search);
  const withKey = (link, key) => {
    link.append(" ");
    add(link, "kbd", key);
    link.setAttribute("aria-keyshortcuts", key);
    onKey(key, () => link.click());
  };
  back.href += suffixOf(query) + "#students";
  withKey(back, "c");
  for (const link of document.links) { // these pages lead back here, or to the class
    if (link.pathname.endsWith("code.html") || link.closest(".banner")) link.search = suffixOf(query);
  }

  const students = select(data, query).filter(s => s.slug);
  const at = students.findIndex(s => s.slug === nav.dataset.student);
  const marked = location.hash.startsWith("#document-") ? location.hash : ""; // so that the next page opens there too
  const link = (student, words, rel, key) => {
    if (!student) return;
    const href = "../../staff/" + encodeURIComponent(student.slug) + "/index.html" + suffixOf(query) + marked;
    withKey(add(nav, "a", words + student.name, {href, rel}), key);
  };
  const selection = ["q", ...FILTERS].map(f => query.get(f)).filter(value => value).join(", ");
  const position = at < 0 ? "not among the " + students.length + " selected" : at + 1 + " of " + students.length;
  link(students[at - 1], "Previous: ", "prev", "p");
  add(nav, "span", position + (selection ? " (filter: " + selection + ")" : ""), {className: "soft"});
  link(students[at + 1], "Next: ", "next", "n");
  for (const below of document.querySelectorAll(".marking .neighbours")) { // the staff reach these after reading a document
    below.append(...[...nav.children].slice(1).map(child => child.cloneNode(true)));
  }
}
