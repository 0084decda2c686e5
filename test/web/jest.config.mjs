import { longSuite } from "../support/long-suite.mjs";

export default {
  ...longSuite,
  globalSetup: "<rootDir>/test/web/global-setup.mjs",
  testMatch: ["<rootDir>/test/web/**/*.test.ts"],
  maxWorkers: longSuite.maxWorkers + 1, // these tests often wait
};
