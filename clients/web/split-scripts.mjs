/**
 * Divides the code into scripts by who needs it. Without this, each combination of pages that share a module would get a
 * script of its own, and a page would fetch dozens.
 */
export const codeSplitting = {
  includeDependenciesRecursively: false,
  groups: [
    // What the sign-in needs is on every page. The entry stays apart, because it awaits its messages.
    { name: "shell", tags: ["$initial"], test: (id) => !/(main\.tsx|\.html|\.css)$/.test(id) },
    { name: sharedScriptOf, debugName: "shared" },
  ],
};

/** What only the chair or a lead loads, and only during a split. */
const LEADS_REGIONS = /\/(lead-strip|split-wall|return-dialog)\.tsx$/;

/**
 * Phones have the worst network, so a delegate gets only what the delegate page imports. A module has at least the users of
 * those that import it, so these rules make no cycle.
 * @param {string} id
 * @param {import("rolldown").ChunkingContext} graph
 * @returns {string | null} Null leaves the module with its only page, or to the bundler.
 */
function sharedScriptOf(id, graph) {
  const entries = entriesThatImport(id, graph);
  const isUsedBy = (path) => entries.some((entry) => entry.includes(`/clients/web/${path}`));
  if (isUsedBy("index.html")) return null;
  if (isUsedBy("src/signed-in")) return "signed-in";
  if (isUsedBy("src/pages/hall/") && !isUsedBy("src/pages/delegate/"))
    return entries.every((entry) => entry.includes("/pages/hall/")) ? "hall" : "screens";
  if (entries.length < 2) return null;
  if (entries.every((entry) => LEADS_REGIONS.test(entry) || entry.includes("/pages/secretariat/"))) {
    if (isUsedBy("src/pages/delegate/")) return "region-step";
    if (isUsedBy("src/pages/facilitator/")) return "wall";
  }
  if (isUsedBy("src/pages/delegate/")) return isUsedBy("src/pages/hall/") ? "room" : "floor";
  if (isUsedBy("src/pages/lobby/")) return "home";
  if (isUsedBy("src/features/amendments/")) return "editor";
  return isUsedBy("src/pages/facilitator/") ? "staff" : null;
}

/**
 * Returns the HTML page and the targets of `import()` that need a module before they can run.
 * @param {string} id
 * @param {import("rolldown").ChunkingContext} graph
 * @returns {string[]}
 */
function entriesThatImport(id, graph) {
  const ids = new Set([id]);
  const entries = [];
  for (const next of ids) {
    const { isEntry, importers, dynamicImporters } = graph.getModuleInfo(next);
    if (isEntry || dynamicImporters.length > 0) entries.push(next);
    for (const importer of importers) ids.add(importer);
  }
  return entries;
}
