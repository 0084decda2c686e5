import content from "./content.js";

const SHOWN_RESULTS = 50;
const NOT_FOUND = "<h1>Page not found</h1><p>The schema has no such name. Try the search.</p>";
const OUTSIDE = '<p class="note">This is outside the core. It works at the same endpoint.</p>';
const CORE_PATHS = new Set(content.names.filter(({ isCore }) => isCore).map(({ path }) => path));

const element = (id) => document.getElementById(id);
const [page, search, results, menu] = ["page", "search", "results", "menu"].map(element);
const wide = window.matchMedia("(min-width: 800px)");

wide.addEventListener("change", () => (menu.open = wide.matches));
// Each step in the history causes this event, whether it changes the page or only the view.
addEventListener("popstate", () => showPage().focus({ preventScroll: true }));
// A link to the current address is no step in the history, but must still close the results and the menu.
addEventListener("click", ({ target }) => {
  if (target.closest("a")?.href === location.href) showPage().focus({ preventScroll: true });
});
addEventListener("keydown", onKey);
search.addEventListener("input", showResults);
element("skip").addEventListener("click", () => page.focus());
element("core").addEventListener("click", () => switchView(""));
element("all").addEventListener("click", () => switchView("?all"));
showPage();

/** The view is part of the address, so that it survives a reload and can be linked. */
function showsAll() {
  return new URLSearchParams(location.search).has("all");
}

function switchView(query) {
  if (query !== location.search) history.pushState(null, "", location.pathname + query + location.hash);
  showPage();
}

function showView() {
  for (const view of ["core", "all"]) {
    const isChosen = (view === "all") === showsAll();
    element(view).setAttribute("aria-pressed", isChosen);
    element(`${view}-menu`).hidden = !isChosen;
  }
  element("schema").href = showsAll() ? "/schema.graphql" : "/core.graphql";
}

/** Each address works in both views: what the core lacks, be it only one field, is shown from the full schema. */
function htmlOf(path, member) {
  if (!Object.hasOwn(content.pages, path)) return NOT_FOUND;
  if (showsAll()) return content.pages[path];
  const isCore = member ? CORE_PATHS.has(`${path}/${member}`) : CORE_PATHS.has(path) || path in content.corePages;
  if (isCore) return content.corePages[path] ?? content.pages[path];
  // Lists, and types of the core, also have names that belong to it.
  const isMixed = CORE_PATHS.has(path) || !/^(query|mutation|subscription|type)\//.test(path);
  return isMixed ? content.pages[path] : content.pages[path].replace("</h1>", `</h1>${OUTSIDE}`);
}

/** Shows the page of an address such as `#/type/Ballot` or `#/type/Ballot/tally`. Returns the element that it names. */
function showPage() {
  const parts = location.hash.replace(/^#\/?/, "").split("/");
  const path = parts.slice(0, 2).join("/");
  search.value = "";
  showResults();
  showView();
  menu.open = wide.matches;
  // The build has escaped this HTML, and nothing of the address becomes part of it.
  page.innerHTML = htmlOf(path, parts[2]);
  document.title = `${page.querySelector("h1").textContent} · Rotunda API reference`;
  const current = [`#/${path}`, page.querySelector(".kind a")?.hash];
  for (const link of menu.querySelectorAll("a"))
    link.ariaCurrent = current.includes(link.hash) && !link.closest("[hidden]") ? "true" : null;
  const members = page.querySelectorAll(":scope > dl > dt");
  const member = parts[2] && [...members].find(({ dataset }) => dataset.name === parts[2]);
  window.scrollTo(0, 0);
  if (!member) return page;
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

/**
 * Returns the entries whose name or description has all words: exact names first. The search covers the whole schema;
 * of names that match equally well, those of the core come first.
 */
function find(words) {
  const hasAll = (text) => words.every((word) => text.toLowerCase().includes(word));
  const rank = ({ name }) => {
    if (name.toLowerCase() === words.join("")) return 0;
    // A field must not push other results away only because the name of its type matches.
    if (hasAll(name.split(".").at(-1))) return name.includes(".") ? 2 : 1;
    return 3;
  };
  return content.names
    .filter(({ name, about }) => hasAll(`${name} ${about}`))
    .sort((a, b) => rank(a) - rank(b) || b.isCore - a.isCore);
}

function resultItem({ name, kind, path, about, isCore }) {
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const item = create("li");
  item.append(
    create("a", { href: `#/${path}`, textContent: name }),
    create("span", {
      className: "kind",
      textContent: `${isCore ? "core " : ""}${kind}`,
    }),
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
