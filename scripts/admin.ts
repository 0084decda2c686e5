/** `npm run admin -- COMMAND`: manages keys, administrators, access codes and the event log. */
import { existsSync, readdirSync } from "node:fs";
import { parseArgs } from "node:util";
import type { EntityManager } from "typeorm";
import { type Config, readConfig } from "../src/config.js";
import type { IssuedCode } from "../src/domain/identity/access-code.service.js";
import * as events from "../src/domain/conference/conference.events.js";
import type { Transaction } from "../src/event-log/transactions.js";
import type { Infrastructure } from "../src/server/infrastructure.js";
import { commandLine, packageVersion } from "../src/platform/package-root.js";
import { participantListsOf } from "../src/domain/conference-import/participant-list.js";
import { loadKeys, makeKeys } from "../src/platform/auth/keys.js";
import { makeMaster } from "../src/platform/sealing/key-store.js";
import { isUuid, uuidv7 } from "../src/platform/kernel/ids.js";
import { normalizeText, textProblem } from "../src/platform/kernel/text.js";
import {
  CommandRefused,
  conferenceNamed,
  runCommand,
  tableOf,
  UsageError,
  wholeNumber,
  withInfrastructure,
} from "./command.js";

const USAGE = `Usage: ${commandLine("admin", "COMMAND")}

  make-keys                            creates the server's keys in KEY_DIR, if there are none
  adopt-keys                           uses this database with the keys in KEY_DIR from now on, instead of others
  create-admin --name NAME             creates an administrator of the server and prints an access code
  issue-code --account ID              for emergencies: prints another access code for an account,
             --participation ID        or for the account of a participation. The audit trail shows
                                       it, and the person sees it at the next sign-in
  revoke-codes --account ID            revokes all access codes and ends their sessions,
               --participation ID      of an account or the account of a participation
  list --conference NUMBER             lists the participations with id, name and role
  keep-events --conference NUMBER      keeps the events of a conference for --days N (1-36500)
  close-trail --conference SERIES/NR   closes the audit trail of a conference for good
  raise-epoch                          makes all clients reload; use it after restoring a disk snapshot
  help                                 prints this text

Access codes are valid for 14 days, or for --days N (1-366). They are shown only once.`;

const DAY = 86_400_000;
const OPTIONS = {
  name: { type: "string" },
  account: { type: "string" },
  participation: { type: "string" },
  conference: { type: "string" },
  days: { type: "string" },
} as const;
const HELP = { help: { type: "boolean" } } as const;

type Option = keyof typeof OPTIONS;
type OptionValues = { readonly [name in Option]?: string };

interface Command {
  readonly allows: readonly Option[];
  readonly run: (config: Config, options: OptionValues) => Promise<void>;
}

interface Account {
  readonly id: string;
  readonly name: string;
  readonly isSuspended: boolean;
  /** The conference that its access codes open; null for an administrator. */
  readonly conferenceId: string | null;
}

/** Selects an account, by its own id or by the id of a participation. */
interface Owner {
  readonly option: "account" | "participation";
  readonly id: string;
}

const COMMANDS: { readonly [name: string]: Command } = {
  "make-keys": { allows: [], run: makeServerKeys },
  "adopt-keys": { allows: [], run: adoptKeys },
  "create-admin": { allows: ["name", "days"], run: createAdmin },
  "issue-code": { allows: ["account", "participation", "days"], run: issueCode },
  "revoke-codes": { allows: ["account", "participation"], run: revokeCodes },
  list: { allows: ["conference"], run: listParticipations },
  "keep-events": { allows: ["conference", "days"], run: keepEvents },
  "close-trail": { allows: ["conference"], run: closeTrail },
  "raise-epoch": { allows: [], run: raiseEpoch },
};

await runCommand(async () => {
  const { values, positionals } = parseArgs({
    args: process.argv.slice(2),
    options: { ...OPTIONS, ...HELP },
    allowPositionals: true,
  });
  const { help, ...options } = values;
  const [name = "", ...rest] = positionals;
  if (help || name === "help") return say(USAGE);
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (!command || rest.length > 0) throw new UsageError(USAGE);
  for (const option of Object.keys(options)) {
    if (!command.allows.includes(option as Option))
      throw new UsageError(`${name} has no option --${option}.\n\n${USAGE}`);
  }
  await command.run(readConfig(process.env), options);
});

async function makeServerKeys({ keyDir }: Config): Promise<void> {
  const present = existsSync(keyDir) ? readdirSync(keyDir) : [];
  if (
    present.length > 0 &&
    !present.includes("sealing-key") &&
    ["pepper", "signing-key.pem"].every((name) => present.includes(name))
  ) {
    makeMaster(keyDir);
    return say(`Created a sealing key for secret ballots in ${keyDir}. The other keys were not changed.`);
  }
  if (present.length > 0) {
    throw new CommandRefused(
      `${keyDir} contains ${present.join(", ")} already. Keys are never replaced, because all access codes and tokens depend on them. To change the keys, create new ones in another KEY_DIR, then run \`${commandLine("admin", "adopt-keys")}\`.`,
    );
  }
  makeKeys(keyDir);
  makeMaster(keyDir);
  say(`Created keys in ${keyDir}. Include them in your backups: without them, no access code works.`);
}

async function adoptKeys(config: Config): Promise<void> {
  loadKeys(config.keyDir, false); // throws if there are no keys; outside of production, the next step would create some
  const work = async ({ keyBinding, keyStore }: Infrastructure): Promise<string[]> => [
    ...(await keyBinding.replace()),
    ...(keyStore ? [] : [`Secret ballots are not possible, because ${config.keyDir} has no usable sealing key.`]),
  ];
  const consequences = await withInfrastructure(config, work, { allowOtherKeys: true });
  say([`The database is now used with the keys in ${config.keyDir}.`, ...consequences].join("\n"));
}

async function createAdmin(config: Config, options: OptionValues): Promise<void> {
  const name = normalizeText(required(options, "name"));
  const problem = textProblem(name, 200);
  if (problem) throw new CommandRefused(`--name: ${problem}`);
  const expiresAt = expiryOf(options);
  const issued = await withInfrastructure(config, ({ transactions, codes }) =>
    transactions.run(null, async (tx) => {
      const id = uuidv7();
      await tx.query("INSERT INTO account (id, display_name, is_admin) VALUES ($1, $2, true)", [id, name]);
      return codes.issue(tx, id, expiresAt, null);
    }),
  );
  showCode(issued, name);
}

async function issueCode(config: Config, options: OptionValues): Promise<void> {
  const owner = ownerIn(options);
  const expiresAt = expiryOf(options);
  const { account, issued } = await withInfrastructure(config, ({ transactions, codes }) =>
    transactions.run(null, async (tx) => {
      const found = await accountOf(tx, owner);
      if (found.isSuspended)
        throw new CommandRefused(`The account ${found.id} is suspended, so its access codes do not work.`);
      record(tx, events.EMERGENCY_CODE_ISSUED, found);
      return { account: found, issued: await codes.issue(tx, found.id, expiresAt, null) };
    }),
  );
  showCode(issued, account.name);
}

async function revokeCodes(config: Config, options: OptionValues): Promise<void> {
  const owner = ownerIn(options);
  const { account, count } = await withInfrastructure(config, ({ transactions, codes }) =>
    transactions.run(null, async (tx) => {
      const found = await accountOf(tx, owner);
      record(tx, events.ACCESS_CODES_REVOKED, found);
      return { account: found, count: await codes.revokeAll(tx, found.id) };
    }),
  );
  say(`${count === 1 ? "1 code" : `${count} codes`} of ${account.name} (account ${account.id}) revoked.`);
}

async function listParticipations(config: Config, options: OptionValues): Promise<void> {
  const number = wholeNumber("conference", required(options, "conference"), 9_999);
  const found = await withInfrastructure(config, ({ database }) => participantListsOf(database, number));
  if (found.length === 0) throw new CommandRefused(`There is no conference number ${number}.`);
  const lists = found.map(({ series, title, participants }) => {
    const rows = participants.map(({ participationId, name, role }) => [participationId, name, role]);
    return `${series} ${number}, ${title}\n\n${tableOf(["PARTICIPATION", "NAME", "ROLE"], rows)}`;
  });
  process.stdout.write(lists.join("\n"));
}

/** Several series can have a conference with this number. The setting applies to all of them. */
async function keepEvents(config: Config, options: OptionValues): Promise<void> {
  const number = wholeNumber("conference", required(options, "conference"), 9_999);
  const days = wholeNumber("days", required(options, "days"), 36_500);
  const kept = await withInfrastructure(config, ({ transactions, journal }) =>
    transactions.run(null, async (tx) => {
      const found: { id: string }[] = await tx.query("SELECT id FROM conference WHERE number = $1", [number]);
      for (const { id } of found) await journal.setRetention(tx, id, days);
      tx.publish(found.map(({ id }) => ({ topicId: id, kind: events.EVENTS_KEPT, payload: { days } })));
      return found.length;
    }),
  );
  if (kept === 0) throw new CommandRefused(`There is no conference number ${number}.`);
  say(`Events of conference ${number} are now kept for ${days} days. Votes, decisions and texts are kept forever.`);
}

/** Writes the last entry of an audit trail. Later events are not recorded, and the verification reports them. */
async function closeTrail(config: Config, options: OptionValues): Promise<void> {
  const name = required(options, "conference");
  if (!/^[A-Z][A-Z0-9]{1,11}\/\d{1,6}$/.test(name))
    throw new UsageError("--conference must be SERIES/NUMBER, such as HNCB/15.");
  const { Sequencer } = await import("../src/audit-trail/sequencer.js");
  const { trailTerms } = await import("../src/domain/audit-trail/trail-terms.js");
  const closed = await withInfrastructure(config, async ({ database, keys }) => {
    const id = await conferenceNamed(database, name);
    return new Sequencer(database, trailTerms(keys, packageVersion())).close(id, null);
  });
  if (!closed) throw new CommandRefused(`The audit trail of conference ${name} was closed before.`);
  say(
    `The audit trail of conference ${name} is closed. Print its last signed head and keep it: ${commandLine("audit", `head ${name}`)}`,
  );
}

/** Adds an event about access codes to the audit trail of the conference that they open. Those of an administrator open none. */
function record(tx: Transaction, kind: string, { id, conferenceId }: Account): void {
  if (conferenceId) tx.publish([events.accessCodeEvent(conferenceId, kind, id)]);
}

async function raiseEpoch(config: Config): Promise<void> {
  await withInfrastructure(config, ({ journal }) => journal.raiseEpoch());
  say("All existing cursors are now invalid. Connected clients load their data again and continue.");
}

/** Returns the account and locks it until the transaction ends. */
async function accountOf(tx: EntityManager, { option, id }: Owner): Promise<Account> {
  const is = option === "account" ? "$1" : "(SELECT account_id FROM participation WHERE id = $1)";
  const [account]: Account[] = await tx.query(
    `SELECT id, display_name AS name, suspended_at IS NOT NULL AS "isSuspended", conference_id AS "conferenceId" FROM account
     WHERE id = ${is} AND NOT EXISTS (SELECT FROM participation WHERE account_id = account.id AND api_token_id IS NOT NULL) FOR UPDATE`,
    [id],
  );
  if (!account) throw new CommandRefused(`There is no ${option} ${id}.`);
  return account;
}

function ownerIn(options: OptionValues): Owner {
  const [option, ...others] = (["account", "participation"] as const).filter((name) => options[name] !== undefined);
  if (!option || others.length > 0) throw new UsageError("Use either --account ID or --participation ID.");
  const id = options[option]!;
  if (!isUuid(id)) throw new UsageError(`--${option} must be an id such as 019aa000-0000-7000-8000-000000000000.`);
  return { option, id };
}

function expiryOf({ days = "14" }: OptionValues): Date {
  return new Date(Date.now() + wholeNumber("days", days, 366) * DAY);
}

function required(options: OptionValues, option: Option): string {
  return options[option] ?? fail(`--${option} is missing.`);
}

function fail(message: string): never {
  throw new UsageError(message);
}

function showCode({ code, accountId, expiresAt }: IssuedCode, name: string): void {
  say(code);
  const owner = `Access code of ${name} (account ${accountId}), valid until ${expiresAt.toISOString()}.`;
  process.stderr.write(`${owner} It is shown only now; the server stores only a hash.\n`);
}

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}
