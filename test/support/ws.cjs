/** Loaded once for each Jest worker instead of for each test file. */
module.exports = globalThis.requireOnce("ws");
