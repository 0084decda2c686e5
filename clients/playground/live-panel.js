import { create, element } from "./elements.js";

const KEPT_ENTRIES = 50;
const LINES_OF_ENTRY = 12;
const LINE_LENGTH = 200;

/** The panel beside the editors: the running subscriptions, and what has happened, newest first. */
export const livePanel = {
  /**
   * Lists a running subscription.
   *
   * @type {(name: string, stop: () => void) => { count(received: number): void, remove(): void }}
   */
  addSubscription(name, stop) {
    const count = create("small", {}, "waiting");
    const button = create("button", { type: "button", ariaLabel: `Stop ${name}`, onclick: stop }, "Stop");
    const row = create("li", {}, create("b", {}, name), count, button);
    element("running").append(row);
    element("live").hidden = false;
    return {
      count: (received) => void (count.textContent = `${received} received`),
      remove() {
        if (document.activeElement === button) element("close-live").focus();
        row.remove();
      },
    };
  },

  /** @type {(source: string, lines: string[]) => void} */
  report(source, lines) {
    const shown = lines.slice(0, LINES_OF_ENTRY).map(shorten);
    if (lines.length > shown.length) shown.push(`and ${lines.length - shown.length} more`);
    const heading = create("h3", {}, source, create("time", {}, new Date().toLocaleTimeString("en-GB")));
    element("changes").prepend(create("div", {}, heading, ...shown.map((line) => create("p", {}, line))));
    element("changes").children[KEPT_ENTRIES]?.remove();
    element("live").hidden = false;
  },

  close() {
    element("changes").replaceChildren();
    element("live").hidden = true;
  },
};

/** @type {(line: string) => string} */
function shorten(line) {
  const characters = [...line];
  return characters.length > LINE_LENGTH ? `${characters.slice(0, LINE_LENGTH).join("")}…` : line;
}
