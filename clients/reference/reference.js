import content from "./content.js";

const SHOWN_RESULTS = 50;
const NOT_FOUND = "<h1>Page not found</h1><p>The schema has no such name. Try the search.</p>";

const element = (id) => document.getElementById(id);
const [page, search, results, menu] = ["page", "search", "results", "menu"].map(element);
const wide = window.matchMedia("(min-width: 800px)");

wide.addEventListener("change", () => (menu.open = wide.matches));
addEventListener("hashchange", () => showPage().focus({ preventScroll: true }));
// A link to the current address causes no `hashchange`, but must still close the results and the menu.
addEventListener("click", ({ target }) => {
  if (target.closest("a")?.href === location.href) showPage().focus({ preventScroll: true });
});
addEventListener("keydown", onKey);
search.addEventListener("input", showResults);
element("skip").addEventListener("click", () => page.focus());
showPage();

/** Shows the page of an address such as `#/type/Ballot` or `#/type/Ballot/tally`. Returns the element that it names. */
function showPage() {
  const parts = location.hash.replace(/^#\/?/, "").split("/");
  const path = parts.slice(0, 2).join("/");
  search.value = "";
  showResults();
  menu.open = wide.matches;
  // The build has escaped this HTML, and nothing of the address becomes part of it.
  page.innerHTML = Object.hasOwn(content.pages, path) ? content.pages[path] : NOT_FOUND;
  document.title = `${page.querySelector("h1").textContent} · Rotunda API reference`;
  const current = page.querySelector(".kind a")?.hash ?? `#/${path}`;
  for (const link of menu.querySelectorAll("a")) link.ariaCurrent = link.hash === current ? "true" : null;
  const members = page.querySelectorAll(":scope > dl > dt, :scope > details > dl > dt");
  const member = parts[2] && [...members].find(({ dataset }) => dataset.name === parts[2]);
  window.scrollTo(0, 0);
  if (!member) return page;
  member.closest("details")?.setAttribute("open", "");
  member.classList.add("chosen");
  member.tabIndex = -1;
  member.scrollIntoView({ block: "center" });
  return member;
}

function showResults() {
  // Articles are left out, so that "propose an amendment" finds the name.
  const words = search.value
    .toLowerCase()
    .replaceAll(/\b(an?|the) +(?=\S)/g, "")
    .split(/\s+/)
    .filter(Boolean);
  const found = words.length > 0 ? find(words) : [];
  page.hidden = words.length > 0;
  results.hidden = !page.hidden;
  results.replaceChildren(...found.slice(0, SHOWN_RESULTS).map(resultItem));
  element("count").textContent = page.hidden ? describeCount(found.length) : "";
  if (page.hidden) window.scrollTo(0, 0);
}

function describeCount(count) {
  if (count === 0) return "Nothing was found.";
  if (count > SHOWN_RESULTS) return `The first ${SHOWN_RESULTS} of ${count} results`;
  return count === 1 ? "1 result" : `${count} results`;
}

/** Returns the entries whose name or description has all words: exact names first, deprecated ones last. */
function find(words) {
  const hasAll = (text) => words.every((word) => text.toLowerCase().includes(word));
  const rank = ({ name, isDeprecated }) => {
    if (isDeprecated) return 4;
    if (name.toLowerCase() === words.join("")) return 0;
    // A field must not push other results away only because the name of its type matches.
    if (hasAll(name.split(".").at(-1))) return name.includes(".") ? 2 : 1;
    return 3;
  };
  return content.names.filter(({ name, about }) => hasAll(`${name} ${about}`)).sort((a, b) => rank(a) - rank(b));
}

function resultItem({ name, kind, path, about, isDeprecated }) {
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const item = create("li");
  item.append(
    create("a", { href: `#/${path}`, textContent: name }),
    create("span", { className: "kind", textContent: isDeprecated ? `deprecated ${kind}` : kind }),
    create("p", { textContent: about }),
  );
  return item;
}

/** `/` goes to the search, the arrows through its results, Enter to the first one, and Escape back to the page. */
function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const stops = [search, ...results.querySelectorAll("a")];
  const index = stops.indexOf(event.target);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === "/" && index !== 0) search.focus();
  else if (event.key === "Enter" && index === 0) stops[1]?.click();
  else if (step && index >= 0) stops[index + step]?.focus();
  else if (event.key === "Escape" && index >= 0) {
    search.value = "";
    showResults();
    search.focus();
  } else return;
  event.preventDefault();
}
