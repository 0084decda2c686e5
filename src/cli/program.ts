/**
 * The commands of `rotunda` with their options and their help. Each command loads its code only when it runs, so that
 * help and mistakes in the arguments are reported at once.
 */
import "reflect-metadata";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Argument, Command, InvalidArgumentError, Option } from "commander";
import { ApiTokenScope } from "../domain/identity/api-token.enums.js";
import { isUuid } from "../platform/kernel/ids.js";
import { commandLine, packageFile, packageVersion } from "../platform/package-root.js";
import { shellFolder } from "../platform/shell.js";

const DEFAULT_URL = "http://127.0.0.1:4000/graphql";
const CONFERENCE_NAME = /^[A-Z][A-Z0-9]{1,11}\/\d{1,6}$/;

export const program = new Command("rotunda")
  .description("The server for round tables of inter-governmental conferences.")
  .version(packageVersion())
  .exitOverride()
  .showHelpAfterError()
  .configureHelp({ commandUsage, subcommandTerm: (command) => command.name() })
  .addHelpText(
    "after",
    `
All settings are environment variables, such as PORT=4001. ${packageFile(".env.example")} lists them.
Exit codes: 0 success, 1 a failure or a problem was found, 2 wrong arguments.`,
  );

program.commandsGroup("Run a server:");
program
  .command("start")
  .summary("starts the server; this is the default")
  .description("Starts the server. Without DATABASE_URL it starts the demo, with an embedded database in DATA_DIR.")
  .action(async () => void (await import("../main.js")));

program
  .command("meeting")
  .summary("serves a round table to the phones in the room, from this laptop")
  .description(
    `Serves the local network, with a database of its own and without the demo, and prints a link to start a round table. With MEETING=on, the other commands use its data. See ${packageFile("docs/using/one-laptop.md")}.`,
  )
  .option("--address <name>", "the host name or IPv4 address at which phones reach this laptop")
  .option("--certificate <file>", "a TLS certificate that phones trust, as PEM; secret ballots need one", path)
  .option("--key <file>", "the private key of the certificate as PEM", path)
  .option("--unencrypted", "for phones that cannot pass their warning; others on the network can then vote for them")
  .addOption(
    new Option("--new-link", "print a new link for the meeting that is running").conflicts([
      "address",
      "certificate",
      "key",
      "unencrypted",
    ]),
  )
  .action(lazy(() => import("./meeting.js"), "meeting"));

program
  .command("doctor")
  .summary("checks the settings, the keys, the database and Redis")
  .description(
    "Checks the settings, the keys, the database, Redis and this machine, and says how to correct each problem. Changes nothing. Run it as the user of the server, with the same variables. Warnings alone give exit code 0.",
  )
  .action(lazy(() => import("./doctor/doctor.js"), "doctor"));

program
  .command("backup")
  .summary("writes the database to a file")
  .description(
    "Writes one consistent state of the database to a new file. With pg_dump, servers can keep running. Without it, only a stopped meeting or demo can be copied.",
  )
  .argument("<file>", "the file to create, or - for standard output", path)
  .option("--keys <folder>", "also copy the server's keys to this folder; store them apart from the file", path)
  .action(lazy(() => import("./backup.js"), "backUp"));

program
  .command("restore")
  .summary("loads a backup into an empty database")
  .description(
    "Loads a backup into an empty database, completely or not at all. It never replaces data or keys. A backup that was made with pg_dump needs pg_restore and psql.",
  )
  .argument("<file>", "a file that `backup` has written, or - for standard input", path)
  .option("--keys <folder>", "first copy the server's keys from this folder to KEY_DIR", path)
  .action(lazy(() => import("./backup.js"), "restore"));

program.commandsGroup("Manage conferences and access:");
program
  .command("import")
  .summary("loads a conference file")
  .description(
    "Loads a conference file and prints the access code of the secretariat, which issues all others. The code is valid until 14 days after the conference, but at least for 14 days.",
  )
  .argument("<file>", `a conference file (${packageFile("docs/reference/conference-file.md")})`, path)
  .option("--dry-run", "try the import and change nothing")
  .option("--as-practice-copy", "load it into a new series of its own, with a title that says so")
  .action(lazy(() => import("./import.js"), "importFile"));

const admin = program.command("admin").description("manages keys, administrators and access codes");
const loadAdmin = () => import("./admin.js");
admin
  .command("make-keys")
  .description("creates the server's keys in KEY_DIR, if there are none")
  .action(lazy(loadAdmin, "makeServerKeys"));
admin
  .command("adopt-keys")
  .description("uses this database with the keys in KEY_DIR from now on, instead of others")
  .action(lazy(loadAdmin, "adoptKeys"));
admin
  .command("migrate")
  .description("creates or updates the tables, as the start of a server does")
  .action(lazy(loadAdmin, "migrateTables"));
admin
  .command("grant")
  .summary("updates the tables, and gives a restricted database role its rights")
  .description(
    `Creates or updates the tables, and gives a role the rights to serve and to back up the database, but not to change the audit trail. Run it with the owner's DATABASE_URL: at the installation, at each upgrade and after a restore. Servers can keep running. See ${packageFile("docs/operating/database-role.md")}.`,
  )
  .argument("<role>", "an existing role of PostgreSQL, such as rotunda_app")
  .action(lazy(() => import("./grant.js"), "grant"));
admin
  .command("create-admin")
  .description("creates an administrator of the server and prints an access code, once")
  .requiredOption("--name <name>", "the name of the person")
  .addOption(validity())
  .action(lazy(loadAdmin, "createAdmin"));
withOwner(admin.command("issue-code"))
  .summary("for emergencies: prints another access code for a person")
  .description("Prints another access code. The audit trail shows this, and the person sees it at the next sign-in.")
  .addOption(validity())
  .action(lazy(loadAdmin, "issueCode"));
withOwner(admin.command("revoke-codes"))
  .description("revokes all access codes of a person and ends their sessions")
  .action(lazy(loadAdmin, "revokeCodes"));
admin
  .command("list")
  .description("lists the participations of a conference with id, name and role")
  .requiredOption("--conference <name>", "SERIES/NUMBER such as HNCB/15, or a number for all series", nameOrNumber)
  .action(lazy(loadAdmin, "listParticipations"));
admin
  .command("keep-events")
  .description("sets how long the events of a conference are kept")
  .requiredOption("--conference <name>", "SERIES/NUMBER such as HNCB/15, or a number that only one has", nameOrNumber)
  .requiredOption("--days <days>", "from 1 to 36500", wholeNumber(36_500))
  .action(lazy(loadAdmin, "keepEvents"));
admin
  .command("close-trail")
  .description("closes the audit trail of a conference, and ends its proceedings for good")
  .requiredOption("--conference <name>", "SERIES/NUMBER, such as HNCB/15", conferenceName)
  .option("--dry-run", "only check whether it can be closed")
  .action(lazy(loadAdmin, "closeTrail"));
admin
  .command("delete-conference")
  .description("shows what deleting a conference would remove; with the code that it prints, deletes it for good")
  .requiredOption("--conference <name>", "SERIES/NUMBER, such as HNCB/15", conferenceName)
  .option("--confirm <code>", "the code from the dry run")
  .action(lazy(() => import("./delete-conference.js"), "deleteConference"));
admin
  .command("raise-epoch")
  .description("makes all clients reload; use it after restoring a disk snapshot")
  .action(lazy(loadAdmin, "raiseEpoch"));

const token = program.command("token").description("creates, lists and revokes API tokens for programs");
token
  .command("create")
  .description("prints a new API token, once")
  .requiredOption("--name <name>", "the name of the program")
  .requiredOption("--conference <name>", 'SERIES/NUMBER such as HNCB/15, or "all" for all, also future ones')
  .addOption(
    new Option("--scope <scope...>", "what it may change; without a scope it can only read").choices(
      Object.values(ApiTokenScope),
    ),
  )
  .addOption(validity())
  .action(lazy(() => import("./token.js"), "createToken"));
token
  .command("list")
  .description("lists all API tokens")
  .action(lazy(() => import("./token.js"), "listTokens"));
token
  .command("revoke")
  .description("revokes an API token and ends its subscriptions")
  .argument("<id>", "an id from the list", id)
  .action(lazy(() => import("./token.js"), "revokeToken"));

program.commandsGroup("Check results:");
program
  .command("recount")
  .summary("counts all closed ballots again")
  .description(
    "Counts every closed ballot again from its rows and compares the result with the stored decision: tally, eligible delegations, times, presence, quorum, outcome, threshold, text and proof. Exit code 1: there are differences.",
  )
  .addArgument(conference())
  .action(lazy(() => import("./recount.js"), "recount"));

const audit = program.command("audit").description("verifies and exports audit trails");
const KEY = "the public key of the heads, as JWK or PEM (default: the key in KEY_DIR, or the one in the audit trail)";
audit
  .command("verify")
  .description("verifies audit trails and compares them with the events and tables; exit code 1 if anything differs")
  .addArgument(conference())
  .option("--file <file>", "verify an exported audit trail, without a database", path)
  .option(
    "--since <head>",
    "a head that the audit trail must still contain: its JWS, NUMBER:HASH, or a file with one of them; can be repeated",
    (head, earlier: string[] = []) => [...earlier, existsSync(path(head)) ? path(head) : head],
  )
  .option("--key <file>", KEY, path)
  .action(lazy(() => import("./audit.js"), "verify"));
audit
  .command("export")
  .description("prints an audit trail with its signed heads as JSON lines")
  .addArgument(conference("can be left out if there is only one"))
  .option("--key <file>", KEY, path)
  .action(lazy(() => import("./audit.js"), "exportTrail"));
audit
  .command("head")
  .description("prints the newest signed head, so that you can keep it elsewhere")
  .addArgument(conference("can be left out if there is only one"))
  .action(lazy(() => import("./audit.js"), "printHead"));

program.commandsGroup("Try the demo:");
program
  .command("walkthrough")
  .description("plays a debate and several votes on a running server with demo data")
  .addOption(
    new Option("--url <url>", "the address of the server")
      .env("ROTUNDA_URL")
      .argParser((url) => url || DEFAULT_URL) // an empty variable counts as not set
      .default(DEFAULT_URL),
  )
  .option("--pace <milliseconds>", "the pause between two votes, so that you can follow", wholeNumber(60_000, 0), 120)
  .action(lazy(() => import("./walkthrough/walkthrough.js"), "walkthrough"));

program.commandsGroup("Get help:").helpCommand("help [command]", "explains a command and its options");

/** Returns an action that loads a module and calls one of its functions with the arguments, then the options. */
function lazy<Module>(load: () => Promise<Module>, name: keyof Module): (...values: unknown[]) => Promise<void> {
  return async (...values) => ((await load())[name] as (...given: unknown[]) => Promise<void>)(...values);
}

/** Shows what a person types: `npm run admin -- list` in a clone of the repository, otherwise `rotunda admin list`. */
function commandUsage(command: Command): string {
  const names: string[] = [];
  for (let one = command; one.parent; one = one.parent) names.unshift(one.name());
  const [name = "<command>", ...rest] = names;
  return commandLine(name, [...rest, command.parent ? command.usage() : "[options]"].join(" "));
}

function withOwner(command: Command): Command {
  return command
    .addOption(new Option("--account <id>", "the id of an account").argParser(id).conflicts("participation"))
    .option("--participation <id>", "or the id of a participation, from the command `list`", id);
}

function validity(): Option {
  return new Option("--days <days>", "how long it is valid, from 1 to 366").argParser(wholeNumber(366)).default(14);
}

function conference(otherwise = "default: all conferences"): Argument {
  const description = `SERIES/NUMBER such as HNCB/15, or an id; ${otherwise}`;
  return new Argument("[conference]", description).argParser((text) => (isUuid(text) ? text : conferenceName(text)));
}

function conferenceName(text: string): string {
  if (!CONFERENCE_NAME.test(text))
    throw new InvalidArgumentError("It must be SERIES/NUMBER, such as HNCB/15. Write the series in capitals.");
  return text;
}

function nameOrNumber(text: string): string | number {
  return /^\d+$/.test(text) ? wholeNumber(9_999)(text) : conferenceName(text);
}

function id(text: string): string {
  if (!isUuid(text)) throw new InvalidArgumentError("It must be an id such as 019aa000-0000-7000-8000-000000000000.");
  return text;
}

function wholeNumber(maximum: number, minimum = 1): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= minimum && Number(text) <= maximum) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from ${minimum} to ${maximum}.`);
  };
}

/** Resolves a path from the folder in which the person typed the command. */
function path(text: string): string {
  return text === "-" ? text : resolve(shellFolder(), text);
}
