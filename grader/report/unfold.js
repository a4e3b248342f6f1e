"use strict";
// A link to a test opens that test's entry, and the fold around it.
function unfold(hash) {
  const target = document.getElementById(hash.slice(1));
  if (!target?.matches("details")) return;
  for (let fold = target; fold; fold = fold.parentElement.closest("details")) fold.open = true;
  target.scrollIntoView();
}
addEventListener("hashchange", () => unfold(location.hash));
addEventListener("click", event => unfold(event.target.closest('a[href^="#"]')?.hash ?? "")); // the hash may be the same
unfold(location.hash);
