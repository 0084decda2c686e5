import { createRequire } from "node:module";
import { runInContext } from "node:vm";
import { TestEnvironment } from "jest-environment-node";

/** Built-in objects that no test replaces. */
const BUILT_INS =
  "Array, Boolean, Error, JSON, Map, Math, Number, Object, Promise, Reflect, RegExp, Set, String, Symbol";

/**
 * Jest loads all modules again for each test file. `requireOnce()` loads a module outside of Jest instead, so that all files of
 * a worker use the same copy.
 */
export default class extends TestEnvironment {
  async setup() {
    await super.setup();
    this.global.requireOnce = createRequire(import.meta.url);
    this.global.failureListeners = new Set();
    // Jest's global object is a proxy, which makes each use of `Math` or `Object` slow. Constants are found before it.
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.getVmContext());
  }

  /** Calls the `failureListeners` before `afterEach` and `afterAll` clean up. */
  async handleTestEvent({ name }) {
    if (name !== "test_fn_failure" && name !== "hook_failure") return;
    for (const listener of this.global.failureListeners) await listener();
  }
}
