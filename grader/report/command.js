// setCommand gives a diagram in the staff's folder the staff's command that repeats its run. commands has them by the
// names of the diagrams. With ?lecture in its address, a diagram has no command, because it would name the student.
function setCommand(commands) {
  const element = document.getElementById("data"), data = JSON.parse(element.textContent);
  const file = Object.keys(commands).find(name => decodeURIComponent(location.pathname).endsWith("/" + name));
  data.replay = location.search === "?lecture" ? "" : commands[file] ?? "";
  element.textContent = JSON.stringify(data);
}
