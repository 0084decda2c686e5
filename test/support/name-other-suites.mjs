import { isWholeRun } from "./short-suite.mjs";

const OTHER_SUITES = `
These were the unit and contract tests, and the main job from start to end. The others (docs/testing.md):
  npm run test:api       the rest of the API, the SDK and the event log
  npm run test:web       the pages in a browser
  npm run test:cluster   several servers, commands and earlier releases
  npm run test:soak      simulated conferences, crashes and secrecy`;

/** A reporter of Jest. It prints at the exit, because Jest puts its own summary after all reporters. */
export default class NameOtherSuites {
  constructor(globalConfig) {
    this.isWholeRun = isWholeRun(globalConfig);
  }

  onRunComplete() {
    if (this.isWholeRun) process.once("exit", () => console.error(OTHER_SUITES));
  }
}
