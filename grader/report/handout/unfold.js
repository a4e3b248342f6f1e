"use strict";

// unfold opens the folds around the place with this fragment, and scrolls to it. If the place is the hidden link of
// a section that has moved, unfold follows it.
function unfold(fragment) {
  const place = document.getElementById(decodeURIComponent(fragment.slice(1)));
  if (!place) return;
  if (place.matches("a[hidden]")) return location.replace(place.href);
  for (let fold = place.closest("details"); fold; fold = fold.parentElement.closest("details")) {
    fold.open = true;
  }
  place.scrollIntoView();
}

addEventListener("hashchange", () => unfold(location.hash));
// A click on a link to the current address causes no hashchange.
addEventListener("click", event => {
  if (event.target.closest("a")?.href === location.href) unfold(location.hash);
});

let unfoldedForPrint = [];
addEventListener("beforeprint", () => {
  unfoldedForPrint.push(...document.querySelectorAll("details:not([open])"));
  for (const fold of unfoldedForPrint) fold.open = true;
});
addEventListener("afterprint", () => {
  for (const fold of unfoldedForPrint) fold.open = false;
  unfoldedForPrint = [];
});

unfold(location.hash);
