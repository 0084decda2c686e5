import { join, relative } from "node:path";
import Sequencer from "@jest/test-sequencer";

/** The main job through the real server: a region meets, comments and votes live, and the plenary endorses the result. */
const MAIN_JOB = ["story/story", "api/regional-decision", "api/comments", "api/ballots", "api/resuming"];

/** These are slow, and test what `npm run check` does. */
const CHECKS = ["contract/import-rules", "contract/released-interfaces"];

const isShort = ({ path, context }) => {
  const name = relative(join(context.config.rootDir, "test"), path).replaceAll("\\", "/").replace(".test.ts", "");
  return /^(unit|contract)\//.test(name) ? !CHECKS.includes(name) : MAIN_JOB.includes(name);
};

/** Whether the command line chooses no tests of its own. */
export const isWholeRun = ({ testPathPatterns, testNamePattern, onlyChanged, onlyFailures }) =>
  !testPathPatterns.isSet() && !testNamePattern && !onlyChanged && !onlyFailures;

/** Divides the files between `npm test` and `npm run test:api`, so that each runs in exactly one of them. */
export default class ShortSuite extends Sequencer {
  constructor(options) {
    super(options);
    this.isWholeRun = isWholeRun(options.globalConfig);
  }

  sort(tests) {
    const belongs = (test) => isShort(test) !== (test.context.config.id === "api");
    return super.sort(this.isWholeRun ? tests.filter(belongs) : tests);
  }
}
