import longSuiteSetup from "../support/long-suite-setup.mjs";

/** Each file starts its own server. A shared one would only use processor time, 5 % of a core even when it is idle. */
export default (config) => longSuiteSetup({ ...config, sharedServers: 0 });
