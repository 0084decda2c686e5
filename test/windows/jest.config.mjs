import { settings } from "../../jest.config.mjs";

/** `.ci/windows` prepares Wine and runs these tests. The first builds Rotunda, and Wine is very slow on a busy machine. */
export default { ...settings, testMatch: ["<rootDir>/test/windows/*.test.ts"], testTimeout: 1_800_000 };
