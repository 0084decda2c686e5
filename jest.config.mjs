import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";

const swc = (jsc) => [
  "@swc/jest",
  { swcrc: false, jsc: { target: "es2024", ...jsc }, module: { type: "es6" }, sourceMaps: "inline" },
];

/** Tests run as ES modules through swc, against a PostgreSQL and servers that the global setup starts. */
export const settings = {
  rootDir: fileURLToPath(new URL(".", import.meta.url)),
  testEnvironment: "<rootDir>/test/support/test-environment.mjs",
  // Otherwise Jest marks all global objects before each file, to warn about their use after it.
  testEnvironmentOptions: { globalsCleanup: "off" },
  extensionsToTreatAsEsm: [".ts", ".tsx"],
  moduleNameMapper: {
    // What only Vite has: words come from the files themselves, style is not looked at.
    "^\\./catalogues\\.js$": "<rootDir>/test/support/web-catalogues.ts",
    "\\.css$": "<rootDir>/test/support/web-style.ts",
    "^rotunda-sdk/(.*)$": "<rootDir>/clients/sdk/$1", // in clients/examples/
    "^graphql$": "<rootDir>/test/support/graphql.cjs",
    "^(\\.{1,2}/.*)\\.js$": "$1", // the sources import "./x.js", as Node wants it, and are ./x.ts
  },
  transform: {
    "/clients/web/src/.*\\.tsx?$": swc({
      parser: { syntax: "typescript", tsx: true },
      transform: { react: { runtime: "automatic" } },
    }),
    // as .swcrc; @swc/jest adds what Jest needs
    "\\.ts$": swc({
      parser: { syntax: "typescript", decorators: true },
      transform: { legacyDecorator: true, decoratorMetadata: false, useDefineForClassFields: false },
      keepClassNames: true,
    }),
  },
  modulePathIgnorePatterns: ["<rootDir>/dist/", "<rootDir>/.data/"],
  setupFiles: ["reflect-metadata"],
  globalSetup: "<rootDir>/test/support/global-setup.mjs",
  globalTeardown: "<rootDir>/test/support/global-teardown.mjs",
  maxWorkers: Math.max(2, availableParallelism() >> 1),
  testTimeout: 60_000,
  // A worker with a large heap needs more than the default of half a second to exit on a slow machine.
  workerGracefulExitTimeout: 10_000,
};

/** `npm test`. A name can select any file that needs only Node; without one, short-suite.mjs chooses. */
export default {
  ...settings,
  moduleNameMapper: { "^(pg|ws)$": "<rootDir>/test/support/$1.cjs", ...settings.moduleNameMapper },
  testMatch: ["<rootDir>/test/**/*.test.ts"],
  testPathIgnorePatterns: ["<rootDir>/test/(web|cluster|verification|soak|windows)/"],
  testSequencer: "<rootDir>/test/support/short-suite.mjs",
  reporters: ["default", "<rootDir>/test/support/name-other-suites.mjs"],
};
