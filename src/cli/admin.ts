/** `rotunda admin`: manages keys, administrators, access codes and the event log. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { EntityManager } from "typeorm";
import { isTrailClosed } from "../audit-trail/is-trail-closed.js";
import { readConfig } from "../config.js";
import {
  AccessCodesRevokedEvent,
  type AccountPayload,
  EmergencyCodeIssuedEvent,
  EventsKeptEvent,
} from "../domain/conference/conference.events.js";
import type { IssuedCode } from "../domain/identity/access-code.service.js";
import { hasAccess } from "../domain/identity/open-sessions.js";
import type { EventClass } from "../event-log/declared-event.js";
import type { Transaction } from "../event-log/transactions.js";
import type { Infrastructure } from "../server/infrastructure.js";
import { commandLineFor } from "../server/meeting/hints.js";
import { commandLine, packageVersion } from "../platform/package-root.js";
import { participantsOf } from "../domain/conference-import/participant-list.js";
import { KEY_FILES, loadKeys, makeKeys } from "../platform/auth/keys.js";
import { makeMaster } from "../platform/sealing/key-store.js";
import { uuidv7 } from "../platform/kernel/ids.js";
import { normalizeText, textProblem } from "../platform/kernel/text.js";
import {
  CommandRefused,
  conferenceNamed,
  findConferences,
  say,
  tableOf,
  UsageError,
  withInfrastructure,
} from "./command.js";
import { readDatabase } from "./read-database.js";

const DAY = 86_400_000;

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

type OwnerOptions = { readonly [option in Owner["option"]]?: string };

export function makeServerKeys(): void {
  const { keyDir } = readConfig(process.env);
  const present = KEY_FILES.filter((name) => existsSync(join(keyDir, name)));
  if (present.length === KEY_FILES.length - 1 && !present.includes("sealing-key")) {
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

export async function adoptKeys(): Promise<void> {
  const config = readConfig(process.env);
  loadKeys(config.keyDir, false); // throws if there are no keys; outside of production, the next step would create some
  const work = async ({ keyBinding, keyStore }: Infrastructure): Promise<string[]> => [
    ...(await keyBinding.replace()),
    ...(keyStore ? [] : [`Secret ballots are not possible, because ${config.keyDir} has no usable sealing key.`]),
  ];
  const consequences = await withInfrastructure(config, work, { allowOtherKeys: true });
  say([`The database is now used with the keys in ${config.keyDir}.`, ...consequences].join("\n"));
}

export async function migrateTables(): Promise<void> {
  const names = await withInfrastructure(readConfig(process.env), async ({ migrations }) => migrations);
  say(names.length === 0 ? "The tables were up to date already." : "The tables are up to date now.");
}

export async function createAdmin(options: { name: string; days: number }): Promise<void> {
  const name = normalizeText(options.name);
  const problem = textProblem(name, 200);
  if (problem) throw new CommandRefused(`--name: ${problem}`);
  const expiresAt = expiryOf(options);
  const issued = await withInfrastructure(readConfig(process.env), ({ transactions, codes }) =>
    transactions.run(null, async (tx) => {
      const id = uuidv7();
      await tx.query("INSERT INTO account (id, display_name, is_admin) VALUES ($1, $2, true)", [id, name]);
      return codes.issue(tx, id, expiresAt, null);
    }),
  );
  showCode(issued, name);
}

export async function issueCode(options: OwnerOptions & { days: number }): Promise<void> {
  const owner = ownerIn(options);
  const expiresAt = expiryOf(options);
  const { account, issued } = await withInfrastructure(readConfig(process.env), ({ transactions, codes }) =>
    transactions.run(null, async (tx) => {
      const found = await accountOf(tx, owner);
      if (found.isSuspended)
        throw new CommandRefused(`The account ${found.id} is suspended, so its access codes do not work.`);
      if (!(await hasAccess(tx, found.id)))
        throw new CommandRefused(`${found.name} has no function left, and so no access. The secretariat can give one.`);
      record(tx, EmergencyCodeIssuedEvent, found);
      return { account: found, issued: await codes.issue(tx, found.id, expiresAt, null) };
    }),
  );
  showCode(issued, account.name);
}

export async function revokeCodes(options: OwnerOptions): Promise<void> {
  const owner = ownerIn(options);
  const { account, count } = await withInfrastructure(readConfig(process.env), ({ transactions, codes }) =>
    transactions.run(null, async (tx) => {
      const found = await accountOf(tx, owner);
      record(tx, AccessCodesRevokedEvent, found);
      return { account: found, count: (await codes.revokeAll(tx, [found.id])).length };
    }),
  );
  say(`${count === 1 ? "1 code" : `${count} codes`} of ${account.name} (account ${account.id}) revoked.`);
}

export async function listParticipations({ conference }: { conference: string | number }): Promise<void> {
  const lists: string[] = [];
  await readDatabase(readConfig(process.env), async (tx) => {
    for (const { id, series, number, title } of await findConferences(tx, conference)) {
      const rows = (await participantsOf(tx, id)).map(({ participationId, name, role }) => [
        participationId,
        name,
        role,
      ]);
      lists.push(`${series} ${number}, ${title}\n\n${tableOf(["PARTICIPATION", "NAME", "ROLE"], rows)}`);
    }
  });
  process.stdout.write(lists.join("\n"));
}

export async function keepEvents({ conference, days }: { conference: string | number; days: number }): Promise<void> {
  await withInfrastructure(readConfig(process.env), ({ transactions, journal }) =>
    transactions.run(null, async (tx) => {
      const found = await findConferences(tx, conference);
      if (found.length > 1)
        throw new CommandRefused(
          `Several conferences have the number ${conference}: ${found.map(({ name }) => name).join(", ")}. Nothing was changed. Give one of these names to --conference.`,
        );
      const { id } = found[0]!;
      await journal.setRetention(tx, id, days);
      tx.publish(EventsKeptEvent, id, { days });
    }),
  );
  say(`Events of conference ${conference} are now kept for ${days} days. Votes, decisions and texts are kept forever.`);
}

/** Writes the last entry of an audit trail. The record of the conference cannot change afterwards. */
export async function closeTrail({ conference: name, dryRun }: { conference: string; dryRun?: true }): Promise<void> {
  const { Sequencer } = await import("../audit-trail/sequencer.js");
  const { trailTerms } = await import("../server/trail-terms.js");
  const config = readConfig(process.env);
  const check = async (tx: EntityManager, id: string): Promise<void> => {
    await requireNoOpenBallot(tx, id);
    if (await hasUnpublishedConclusions(tx, id))
      throw new CommandRefused(
        `The conclusions of ${name} are not published, and never could be afterwards. Let its secretariat publish them first, under Conclusions or with arrangeConclusions and publishConclusions.`,
      );
    await requireNoOpenConsultation(tx, id);
  };
  const wasOpen = await withInfrastructure(config, async ({ database, keys }) => {
    const id = await conferenceNamed(database, name);
    if (!dryRun)
      return new Sequencer(database, trailTerms(keys, packageVersion())).close(id, null, (tx) => check(tx, id));
    if (await database.read((tx) => isTrailClosed(tx, id))) return false;
    await database.read((tx) => check(tx, id));
    return true;
  });
  if (!wasOpen) throw new CommandRefused(`The audit trail of conference ${name} was closed before.`);
  say(
    dryRun
      ? `The audit trail of conference ${name} can be closed. Nothing was changed.`
      : `The audit trail of conference ${name} is closed. Print its last signed head and keep it: ${commandLineFor(config, "audit", `head ${name}`)}`,
  );
}

/** Whether there is something to publish: a draft of the conclusions, or a text that the plenary has adopted. */
async function hasUnpublishedConclusions(tx: EntityManager, conferenceId: string): Promise<boolean> {
  const [{ isUnpublished }]: [{ isUnpublished: boolean }] = await tx.query(
    `SELECT coalesce((SELECT published_at IS NULL FROM conclusions WHERE conference_id = $1), EXISTS (
       SELECT FROM recommendation r JOIN round_table t ON t.id = r.round_table_id
       WHERE t.conference_id = $1 AND t.kind = 'PLENARY' AND r.state = 'ADOPTED')) AS "isUnpublished"`,
    [conferenceId],
  );
  return isUnpublished;
}

/** Its decision could never enter the audit trail. */
async function requireNoOpenBallot(tx: EntityManager, conferenceId: string): Promise<void> {
  const [open]: { code: string }[] = await tx.query(
    "SELECT t.code FROM ballot b JOIN round_table t ON t.id = b.round_table_id WHERE t.conference_id = $1 AND b.closed_at IS NULL",
    [conferenceId],
  );
  if (open) throw new CommandRefused(`A ballot is open at the round table ${open.code}. Close or cancel it first.`);
}

/** It would go on taking answers. Whether to publish the results of a closed one is the secretariat's choice. */
async function requireNoOpenConsultation(tx: EntityManager, conferenceId: string): Promise<void> {
  const [open]: { title: string }[] = await tx.query(
    `SELECT title FROM consultation
     WHERE conference_id = $1 AND opened_at IS NOT NULL AND published_at IS NULL AND closes_at > clock_timestamp()`,
    [conferenceId],
  );
  if (open)
    throw new CommandRefused(
      `The consultation “${open.title}” is open. Let the secretariat close it first, under Consultation or with closeConsultation.`,
    );
}

/** Adds an event about access codes to the audit trail of the conference that they open. Those of an administrator open none. */
function record(tx: Transaction, kind: EventClass<AccountPayload>, { id, conferenceId }: Account): void {
  if (conferenceId) tx.publish(kind, conferenceId, { accountId: id });
}

export async function raiseEpoch(): Promise<void> {
  await withInfrastructure(readConfig(process.env), ({ journal }) => journal.raiseEpoch());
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

function ownerIn({ account, participation }: OwnerOptions): Owner {
  if (account) return { option: "account", id: account };
  if (participation) return { option: "participation", id: participation };
  throw new UsageError("Use either --account ID or --participation ID.");
}

function expiryOf({ days }: { days: number }): Date {
  return new Date(Date.now() + days * DAY);
}

function showCode({ code, accountId, expiresAt }: IssuedCode, name: string): void {
  say(code);
  const owner = `Access code of ${name} (account ${accountId}), valid until ${expiresAt.toISOString()}.`;
  process.stderr.write(`${owner} It is shown only now; the server stores only a hash.\n`);
}
