#!/usr/bin/env node
/**
 * Starts the program `rotunda`, whose commands are in src/cli/. Outside of production it first installs and builds what is
 * missing, so it uses only Node's built-in modules.
 */
import "./require-node.mjs";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "..");
const words = process.argv.slice(2);
const isHelp = words.some((word) => ["help", "--help", "-h"].includes(word));
const isPackage = !existsSync(join(root, "package-lock.json"));

if (isPackage && !existsSync(join(root, "dist/src/cli/run.js"))) {
  console.error(
    `Rotunda was installed without being built, probably because npm ran with --ignore-scripts. Delete the folder ${root}, then install Rotunda again with the option --ignore-scripts=false.`,
  );
  process.exit(1);
}
if (!isPackage || process.env.NODE_ENV !== "production") {
  const command = isHelp ? "help" : (words[0] ?? "start");
  const stdio = ["ignore", 2, 2]; // standard input and output belong to the command: they can be a backup or a code
  const { status } = spawnSync(process.execPath, [join(root, "scripts/prepare.mjs"), command], { stdio });
  if (status !== 0) process.exit(status ?? 1);
}
process.setSourceMapsEnabled(true);
await import("../dist/src/cli/run.js"); // in this process, so that signals reach the command
