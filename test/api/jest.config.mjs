import shortSuite from "../../jest.config.mjs";

/** `npm run test:api`: the files that need only Node, and that `npm test` leaves out. */
export default {
  ...shortSuite,
  id: "api",
  reporters: ["default"],
  maxWorkers: shortSuite.maxWorkers + 1, // these tests often wait
  globalSetup: "<rootDir>/test/support/long-suite-setup.mjs",
  globalTeardown: "<rootDir>/test/support/require-all-events.mjs",
};
