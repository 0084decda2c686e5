/** `npm run test:changed -- BASE`: runs the browser, cluster and soak files that belong to what has changed since BASE. */
import { spawnSync } from "node:child_process";
import { Command } from "commander";
import { changedPaths, defaultBase } from "./changed-paths.js";
import { IMAGE, readTestFiles, selectTests, suiteOf } from "./select-tests.js";

const program: Command = new Command("npm run test:changed --")
  .description("Runs the long test files that belong to the changed paths, committed or not.")
  .argument("[base]", "the commit or branch from which the work began", defaultBase("."))
  .option("--list", "only print the files")
  .showHelpAfterError()
  .parse();
const [base] = program.processedArgs as [string];
const changed = changedPaths(".", base) ?? program.error(`"${base}" is no commit or branch in the history of HEAD.`);
const { files, sharedPaths } = selectTests(changed, readTestFiles("."));

console.log(`Changed paths since ${base}: ${changed.length}. Long files that belong to them: ${files.length}.`);
for (const file of files) console.log(`  ${file}`);
if (sharedPaths.length > 0) console.log(`Many tests use these, so only .ci/full tests them: ${sharedPaths.join(", ")}`);
if (!program.opts()["list"]) {
  const failed = commandsFor(files).filter((command) => !passes(command));
  for (const command of failed) console.error(`failed: ${command.join(" ")}`);
  if (failed.length > 0) console.error("If a program is missing, run: .ci/install-tools all");
  process.exitCode = failed.length > 0 ? 1 : 0;
}

function commandsFor(selected: readonly string[]): string[][] {
  const commands = ["web", "cluster", "soak"].flatMap((suite) => {
    const own = selected.filter((file) => suiteOf(file) === suite);
    return own.length > 0 ? [["npm", "run", `test:${suite}`, "--", "--runTestsByPath", ...own]] : [];
  });
  if (!selected.includes(IMAGE)) return commands;
  if (process.getuid?.() === 0) return [...commands, ["bash", IMAGE]];
  console.warn(`SKIPPED: ${IMAGE} needs root.`);
  return commands;
}

/** As in CI, volumes are small and a missing service is a failure, unless the variables say otherwise. */
function passes([command, ...args]: readonly string[]): boolean {
  const env = { QUICK_TESTS: "1", REQUIRE_SERVICES: "1", ...process.env };
  return spawnSync(command!, args, { env, stdio: "inherit" }).status === 0;
}
