/**
 * QUICK_TESTS=1, which CI sets, makes the browser, cluster and soak tests repeat their work less often. They and
 * `npm run test:api` then also start the server and the commands from a bundle (bundle.mjs).
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const isQuick = process.env.QUICK_TESTS === "1";

const root = fileURLToPath(new URL("../..", import.meta.url));

/**
 * Returns the volume of this run.
 * @template T
 * @param {{ full: T, quick: T }} volumes
 * @returns {T}
 */
export function volume({ full, quick }) {
  return isQuick ? quick : full;
}

/**
 * Returns the file to give to Node: the bundle of a program if this run has one, otherwise the program itself.
 * @param {string} path relative to the root of the repository
 */
export function programFile(path) {
  const bundles = process.env.ROTUNDA_TEST_BUNDLES;
  return bundles && existsSync(join(bundles, path)) ? join(bundles, path) : join(root, path);
}
