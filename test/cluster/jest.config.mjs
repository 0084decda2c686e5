import { longSuite } from "../support/long-suite.mjs";

export default {
  ...longSuite,
  testMatch: ["<rootDir>/test/{cluster,verification}/**/*.test.ts"],
  maxWorkers: longSuite.maxWorkers + 1, // these tests often wait
};
