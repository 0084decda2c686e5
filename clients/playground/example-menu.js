import { create, element } from "./elements.js";

/** @typedef {{ name: string, group: string, about: string, kind: string, field: string }} Example */

/**
 * Fills the menu of examples and connects its search. Enter opens the first match, and the arrow keys move through the matches.
 *
 * @type {(examples: Example[], open: (example: Example) => Promise<void>) => void}
 */
export function wireExamples(examples, open) {
  const [menu, search, columns] = ["examples", "example-search", "example-columns"].map(element);
  const choose = (example) => {
    menu.open = false;
    void open(example);
  };
  const list = () => {
    const found = findExamples(examples, search.value);
    const groups = [...new Set(found.map(({ group }) => group))];
    const button = (example) =>
      create("button", { type: "button", title: example.about, onclick: () => choose(example) }, example.name);
    const section = (title) =>
      create("section", {}, create("h2", {}, title), ...found.filter(({ group }) => group === title).map(button));
    columns.replaceChildren(...groups.map(section));
    element("example-count").textContent =
      found.length > 0 ? `${found.length} of ${examples.length}` : `No example matches “${search.value.trim()}”.`;
  };
  list();
  search.addEventListener("input", list);
  // The event `toggle` comes later, so the first letters could be lost.
  menu.querySelector("summary").addEventListener("click", (event) => {
    event.preventDefault();
    menu.open = !menu.open;
    if (!menu.open) return;
    search.focus();
    search.select();
  });
  element("example-list").addEventListener("keydown", (event) => {
    const stops = [search, ...columns.querySelectorAll("button")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) stops[stops.indexOf(event.target) + step]?.focus();
    else if (event.key === "Enter" && event.target === search) stops[1]?.click();
    else return;
    event.preventDefault();
  });
}

/** @type {(examples: Example[], text: string) => Example[]} Every word must occur. Matches in the name come first. */
function findExamples(examples, text) {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return examples;
  const matches = (...parts) => words.every((word) => parts.join(" ").toLowerCase().includes(word));
  const isExact = ({ name }) => name.toLowerCase() === words.join("");
  const byName = examples.filter(({ name }) => matches(name)).sort((a, b) => isExact(b) - isExact(a));
  const others = examples.filter(
    ({ name, kind, field, about, group }) => !matches(name) && matches(name, kind, field, about, group),
  );
  return [
    ...byName.map((example) => ({ ...example, group: "By name" })),
    ...others.map((example) => ({ ...example, group: "By description" })),
  ];
}
