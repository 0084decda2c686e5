// Must run before the GraphiQL bundle, which reads `MonacoEnvironment` and the storage when it is loaded.
import { workers } from "./generated.js";

/**
 * The workers come from the same origin, so the Content-Security-Policy needs no `blob:`. With `globalAPI`, Monaco publishes
 * `globalThis.monaco`, the only supported way to access the editors.
 */
globalThis.MonacoEnvironment = {
  globalAPI: true,
  getWorkerUrl: (_moduleId, label) => workers[label] ?? workers.editorWorkerService,
};

// If a person blocks cookies, browsers throw at each use of their storage, or have none. GraphiQL needs one.
for (const name of ["localStorage", "sessionStorage"]) {
  try {
    window[name].getItem("");
  } catch {
    Object.defineProperty(window, name, { value: storageInMemory() });
  }
}

function storageInMemory() {
  const items = new Map();
  return {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, String(value)),
    removeItem: (key) => void items.delete(key),
    clear: () => items.clear(),
  };
}
