import { join, relative } from "node:path";
import Sequencer from "@jest/test-sequencer";

/**
 * The main job through the real server: a meeting splits into regions, a region comments and votes while screens follow
 * live, and the plenary endorses the result.
 */
const MAIN_JOB = [
  "story/story",
  "api/split",
  "api/regional-decision",
  "api/comments",
  "api/ballots",
  "api/live-round-table",
  "api/my-round-table",
  "api/resuming",
];

/** `npm run test:api` repeats the main job, because it requires that every type of event has occurred in its own run. */
function belongsToRun({ path, context: { config } }) {
  const name = relative(join(config.rootDir, "test"), path).replaceAll("\\", "/").replace(".test.ts", "");
  const isShort = /^(unit|contract)\//.test(name);
  return MAIN_JOB.includes(name) || (config.id === "api" ? !isShort : isShort);
}

/** Whether the command line chooses no tests of its own. */
export const isWholeRun = ({ testPathPatterns, testNamePattern, onlyChanged, onlyFailures }) =>
  !testPathPatterns.isSet() && !testNamePattern && !onlyChanged && !onlyFailures;

/** Divides the files between `npm test` and `npm run test:api`. */
export default class ShortSuite extends Sequencer {
  constructor(options) {
    super(options);
    this.isWholeRun = isWholeRun(options.globalConfig);
  }

  sort(tests) {
    return super.sort(this.isWholeRun ? tests.filter(belongsToRun) : tests);
  }
}
