#!/usr/bin/env node
/**
 * The program `rotunda` of the npm package: installs PostgreSQL if it is missing, and runs a command. In a clone of the
 * repository, the scripts in package.json do the same. It uses only Node's built-in modules.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";

const USAGE = `Usage: rotunda [COMMAND]

  start        starts the server (default); without DATABASE_URL with an embedded database and demo data
               in the folder .data
  import FILE  loads a conference file
  admin        manages keys, administrators and access codes
  token        creates, lists and revokes API tokens for programs
  recount      counts the ballots of a conference again
  audit        exports and verifies audit trails
  walkthrough  plays a debate and a vote on a running server with demo data

\`rotunda COMMAND --help\` explains a command. All settings are environment variables, for example PORT=4001.`;

const PROGRAMS = {
  start: "src/main.js",
  import: "scripts/import.js",
  admin: "scripts/admin.js",
  token: "scripts/token.js",
  recount: "scripts/recount.js",
  audit: "scripts/audit.js",
  walkthrough: "scripts/walkthrough.js",
};

const [command = "start", ...rest] = process.argv.slice(2);
if (["help", "--help", "-h"].includes(command)) console.log(USAGE);
else if (Object.hasOwn(PROGRAMS, command)) await run(command);
else {
  console.error(`Unknown command: ${command}\n\n${USAGE}`);
  process.exitCode = 2;
}

/** Runs the program in this process, so that signals reach it. */
async function run(name) {
  const root = join(import.meta.dirname, "..");
  const env = { ...process.env, npm_lifecycle_event: `pre${name}` };
  const { status } = spawnSync(process.execPath, [join(root, "scripts/prepare.mjs")], { env, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
  const program = join(root, "dist", PROGRAMS[name]);
  process.setSourceMapsEnabled(true);
  process.argv = [process.execPath, program, ...rest];
  await import(program);
}
