/**
 * Opens an example in a new tab. GraphiQL has no API for its tabs, so this clicks "New tab" and then sets the text of the editors,
 * which Monaco publishes (see environment.js). Open tabs do not change.
 */
export async function openInNewTab({ query, variables }) {
  const before = tabs().length;
  document.querySelector('button[aria-label="New tab"]')?.click();
  await until(() => tabs().length > before || before === 0);
  // The operation must be last: when GraphiQL renames the tab, it has also stored the variables.
  model("variables.json")?.setValue(variables);
  model("operation.graphql")?.setValue(query);
}

/**
 * Opens several examples in tabs and shows the first. Closes tabs with unchanged examples; tabs that a person has written or changed
 * stay open. `opened`: the tabs are already open, because the page started with them.
 */
export async function openSet(wanted, { examples, opened }) {
  await whenLoaded();
  if (!opened) {
    for (const [index, example] of wanted.entries()) {
      await openInNewTab(example);
      // GraphiQL stores the text after a short delay. If another tab opened before that, the text would be lost.
      await until(() => tabs().at(-1)?.textContent === example.name);
      // Close old tabs before the other new ones open: directly after tabs are closed, GraphiQL ignores the next click.
      if (index === 0) await closeUnchanged(tabs().length - 1, examples);
    }
  }
  const first = tabs().at(-wanted.length);
  first?.click();
  first?.focus();
}

export function whenLoaded() {
  return until(() => tabs().length > 0 && model("operation.graphql") && model("variables.json"), LOADING_FRAMES);
}

/** Checks the first `count` tabs. The text of hidden tabs is only available in GraphiQL's storage. */
async function closeUnchanged(count, examples) {
  let stored = [];
  await until(() => (stored = storedTabs()).length === tabs().length, LOADING_FRAMES);
  if (stored.length !== tabs().length) return;
  const own = new Set(examples.map(({ query }) => query.trim()));
  for (let index = count - 1; index >= 0; index--) {
    const left = tabs().length;
    if (own.has(stored[index].query?.trim()))
      tabs()[index].parentElement.querySelector("[aria-label='Close Tab']")?.click();
    else continue;
    await until(() => tabs().length < left);
  }
}

const tabs = () => [...document.querySelectorAll('[id^="graphiql-session-tab-"]')];

function storedTabs() {
  return JSON.parse(localStorage.getItem("graphiql:tabState") ?? "{}").tabs ?? [];
}

/** How long to wait for the editors to load, in animation frames: half a minute. */
const LOADING_FRAMES = 1_800;

export function whenMonacoIsLoaded() {
  return until(() => globalThis.monaco, Infinity);
}

export function reloadSchema() {
  const button = () => document.querySelector('button[aria-label^="Re-fetch GraphQL schema"]:enabled');
  // The button is disabled while the schema is loading.
  void until(button, LOADING_FRAMES).then(() => button()?.click());
}

/** Makes the editors wrap long lines. GraphiQL has no option for it. */
export async function wrapLongLines() {
  await whenMonacoIsLoaded();
  const wrap = (editor) => editor.updateOptions({ wordWrap: "on" });
  globalThis.monaco.editor.getEditors().forEach(wrap);
  // Monaco reports an editor before its constructor has finished.
  globalThis.monaco.editor.onDidCreateEditor((editor) => queueMicrotask(() => wrap(editor)));
}

/** Returns the texts of the active tab. */
export function activeTab() {
  return { query: model("operation.graphql")?.getValue() ?? "", variables: model("variables.json")?.getValue() ?? "" };
}

/** @type {(response: object) => void} */
export function showResponse(response) {
  const text = JSON.stringify(response, null, 2);
  if (model("response.json")?.getValue() !== text) model("response.json")?.setValue(text);
}

function model(name) {
  return globalThis.monaco?.editor.getModels().find((candidate) => candidate.uri.path.endsWith(name));
}

async function until(condition, frames = 60) {
  for (let i = 0; i < frames && !condition(); i++) await new Promise((resolve) => requestAnimationFrame(resolve));
}
