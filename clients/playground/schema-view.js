/** @import { IntrospectionQuery } from "graphql" */
import { reloadSchema, whenMonacoIsLoaded } from "./editors.js";
import { element } from "./elements.js";
import { buildSchema, introspectionFromSchema } from "./graphql.js";

const VIEW_KEY = "rotunda:schema";

/**
 * Connects the switch between the core and everything. The explorer and completion get the chosen view, and validation always gets the
 * whole schema. Both come from the server, so the page shows no more than the server does.
 *
 * @returns {(result: { data?: IntrospectionQuery }) => Promise<object>} turns the server's introspection into that for GraphiQL
 */
export function createSchemaView() {
  const choices = element("schema-view");
  choices.querySelector(`[value=${localStorage.getItem(VIEW_KEY) === "all" ? "all" : "core"}]`).checked = true;
  choices.addEventListener("change", ({ target }) => {
    localStorage.setItem(VIEW_KEY, target.value);
    reloadSchema();
  });
  /** @type {IntrospectionQuery | undefined} */
  let whole;
  const isReady = whenMonacoIsLoaded().then(() => validateWith(() => whole));
  return async (result) => {
    if (!result.data) return result;
    const [core] = await Promise.all([loadCore(), isReady]);
    choices.hidden = !core;
    whole = withOptionalDefaults(result.data);
    return core && choices.querySelector(":checked").value === "core" ? { data: core } : result;
  };
}

/** @type {() => Promise<IntrospectionQuery | undefined>} */
async function loadCore() {
  const response = await fetch("/core.graphql", { credentials: "omit" }).catch(() => undefined);
  return response?.ok ? introspectionFromSchema(buildSchema(await response.text())) : undefined;
}

/**
 * GraphiQL underlines variables that lack a non-null field, even if it has a default value. So it gets these as nullable.
 *
 * @type {(introspection: IntrospectionQuery) => IntrospectionQuery}
 */
function withOptionalDefaults(introspection) {
  for (const field of introspection.__schema.types.flatMap(({ inputFields }) => inputFields ?? []))
    if (field.defaultValue !== null && field.type.kind === "NON_NULL") field.type = field.type.ofType;
  return introspection;
}

/**
 * GraphiQL has one schema, and starts a worker with it for each change. This starts a second worker with the whole schema, which
 * answers everything but completion. It also completes where the view knows nothing, as below a field outside the core.
 *
 * @type {(wholeSchema: () => IntrospectionQuery | undefined) => void}
 */
function validateWith(wholeSchema) {
  const { editor } = globalThis.monaco;
  const { createWebWorker } = editor;
  editor.createWebWorker = (options) => {
    const view = createWebWorker(options);
    const config = options.createData?.languageConfig;
    if (options.label !== "graphql" || !config.schemas?.length) return view;
    const schemas = [{ uri: config.schemas[0].uri, introspectionJSONString: JSON.stringify(wholeSchema()) }];
    const createData = { ...options.createData, languageConfig: { ...config, schemas } };
    const workers = [view, createWebWorker({ ...options, createData })];
    return {
      getProxy: async () => combine(...(await Promise.all(workers.map((worker) => worker.getProxy())))),
      withSyncedResources: (uris) => Promise.all(workers.map((worker) => worker.withSyncedResources(uris))),
      dispose: () => workers.forEach((worker) => worker.dispose()),
    };
  };
}

/** @type {(view: object, whole: object) => object} The methods are those of monaco-graphql's worker. */
function combine(view, whole) {
  return {
    doValidation: (uri) => whole.doValidation(uri),
    doGetVariablesJSONSchema: (uri) => whole.doGetVariablesJSONSchema(uri),
    doHover: (uri, position) => whole.doHover(uri, position),
    doFormat: (uri) => whole.doFormat(uri),
    async doComplete(uri, position) {
      const inView = await view.doComplete(uri, position);
      const suggestions = inView.length > 0 ? inView : await whole.doComplete(uri, position);
      // The worker numbers the fields without leading zeros, and Monaco sorts these numbers as text.
      return suggestions.map((suggestion, index) => ({ ...suggestion, sortText: String(index).padStart(5, "0") }));
    },
  };
}
