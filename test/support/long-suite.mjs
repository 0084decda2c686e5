import { settings } from "../../jest.config.mjs";

/** What the Jest configurations of the browser, cluster and soak tests share. */
export const longSuite = {
  ...settings,
  globalSetup: "<rootDir>/test/support/long-suite-setup.mjs",
  testSequencer: "<rootDir>/test/support/slowest-first.mjs",
  // It only ends tests that hang. They need much less, but not on a busy machine.
  testTimeout: 180_000,
};
