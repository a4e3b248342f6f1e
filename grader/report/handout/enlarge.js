
// A phone shrinks each figure to fit. Tapping the figure, or the button below it, switches to a readable size and back.
for (const figure of document.querySelectorAll(".figure:not(a *)")) {
  const button = Object.assign(document.createElement("button"), { className: "enlarge", textContent: "Enlarge figure" });
  figure.after(button);
  figure.onclick = button.onclick = () => {
    button.textContent = figure.classList.toggle("enlarged") ? "Fit to screen" : "Enlarge figure";
  };
}
