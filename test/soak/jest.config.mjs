import { longSuite } from "../support/long-suite.mjs";

/** Some of these tests compare durations, so they get no more workers than there are cores for. */
export default { ...longSuite, testMatch: ["<rootDir>/test/soak/**/*.test.ts"] };
