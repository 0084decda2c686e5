import { join } from "node:path";
import longSuiteSetup from "../support/long-suite-setup.mjs";

export default function globalSetup(config) {
  const started = new Date().toISOString().slice(0, 19).replaceAll(":", "-");
  process.env.ROTUNDA_TEST_TRACES = join(config.rootDir, "traces", started); // workers inherit it
  // Each file starts its own server. A shared one would only use processor time, 5 % of a core even when it is idle.
  return longSuiteSetup({ ...config, sharedServers: 0 });
}
