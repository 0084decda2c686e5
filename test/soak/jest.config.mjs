import { settings } from "../../jest.config.mjs";
import { longSuite } from "../support/long-suite.mjs";

/** Some of these tests measure the server, so they use no bundle and get no further worker. */
export default { ...longSuite, globalSetup: settings.globalSetup, testMatch: ["<rootDir>/test/soak/**/*.test.ts"] };
