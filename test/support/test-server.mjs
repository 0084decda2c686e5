/**
 * The process of one test server. It differs from `npm start` in three ways: its intervals can be set (by default it closes due
 * ballots every 50 ms and deletes unneeded keys of secret ballots every 200 ms), it has an administrator, and it ends
 * with the process that started it.
 */
import "reflect-metadata";
import { rmSync } from "node:fs";
import { pino } from "pino";
import { createApp, INTERVALS } from "../../dist/src/server/app.js";
import { readConfig } from "../../dist/src/config.js";
import { createLog } from "../../dist/src/platform/monitoring/log.js";
import { loadDemoIfWanted } from "../../dist/src/server/demo-data.js";
import { openInfrastructure } from "../../dist/src/server/infrastructure.js";
import { listen } from "../../dist/src/server/startup-errors.js";
import { createAdministrator } from "./administrator.mjs";

const config = readConfig(process.env);
process.on("SIGINT", () => undefined); // Ctrl-C also reaches Jest, which then disconnects
process.once("disconnect", () => {
  rmSync(config.dataDir, { recursive: true, force: true });
  process.exit();
});
// The log is written synchronously. When a test gets a response, it also finds everything that the server logged
// before.
const log = createLog(config.logLevel, pino.destination({ dest: 2, sync: true }));
const infrastructure = await openInfrastructure(config, {
  log: (message, error) => log.debug({ err: error }, message),
});
await loadDemoIfWanted(config, infrastructure);
const app = await createApp(config, infrastructure, log, {
  ...INTERVALS,
  closeDueBallots: 50,
  advancePlans: 50,
  deleteBallotKeys: 200,
  ...JSON.parse(process.env.TEST_INTERVALS ?? "{}"),
});
const origin = await listen(app.server, config);
const adminCode = await createAdministrator(infrastructure);
process.send({ url: `${origin}/graphql`, adminCode, ballotKeyDir: config.ballotKeyDir });
