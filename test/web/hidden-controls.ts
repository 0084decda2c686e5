import type { Page } from "playwright-core";

/** What a width may hide although it has controls, and how people reach these then. */
const REACHABLE = [
  ".facilitator-main, .side-body", // by the tabs, and by closing the panel
  ".asked .to-text", // the text is beside it
  ".seat-tabs", // they return after the vote, and with "Read the text"
  "nav:not(#app *) summary", // the menu of the API reference is always open
  "[popovertarget='all:pages']", // so is the sidebar of the manual
].join(", ");

/** Returns the controls of a page that a style hides at some width, whatever the width is now. */
export function findHiddenControls(page: Page): Promise<string[]> {
  return page.evaluate(`{
    const CONTROLS = "a[href], button, input, select, textarea, summary";
    const hiding = (rules, condition) => [...rules].flatMap((rule) => {
      if (!rule.selectorText)
        return hiding(rule.cssRules ?? [], /width/.test(rule.conditionText) ? rule.conditionText : condition);
      const hides = rule.style.display === "none" || rule.style.visibility === "hidden";
      return condition && hides ? [[rule.selectorText, condition]] : [];
    });
    [...document.styleSheets].flatMap((sheet) => hiding(sheet.cssRules)).flatMap(([selector, condition]) =>
      [...document.querySelectorAll(selector)]
        .filter((part) => !part.matches(${JSON.stringify(REACHABLE)}))
        .flatMap((part) => (part.matches(CONTROLS) ? [part] : [...part.querySelectorAll(CONTROLS)]))
        .map((control) => "“" + control.textContent + "” is hidden at " + condition + " by " + selector));
  }`);
}
