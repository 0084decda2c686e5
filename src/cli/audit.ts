/** `rotunda audit`: verifies audit trails. The verification shares no code with the part that writes them. */
import { createPrivateKey, createPublicKey, type KeyObject } from "node:crypto";
import { createReadStream, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readConfig } from "../config.js";
import * as audit from "../verification/trail/audit.js";
import { type KeptHead, readKeptHead, readKey } from "../verification/trail/heads.js";
import { type VerificationResult, verifyExport } from "../verification/trail/file.js";
import type { Query } from "../verification/trail/tables.js";
import { linesOf } from "../verification/trail/lines.js";
import { CommandRefused, say, UsageError } from "./command.js";
import { readDatabase } from "./read-database.js";

interface Edition {
  readonly id: string;
  readonly name: string;
}

interface VerifyOptions {
  readonly file?: string;
  readonly key?: string;
  readonly since?: readonly string[];
}

export async function verify(which: string | undefined, options: VerifyOptions): Promise<void> {
  if (options.file !== undefined)
    return verifyFile(options.file, options.key === undefined ? null : publicKey(options.key), options.since);
  const key = publicKey(options.key);
  const since = keptHeads(options.since, key);
  await withEditions(which, async (query, editions) => {
    if (editions.length > 1 && since.some(({ scope }) => scope === null))
      throw new UsageError("Name the conference of NUMBER:HASH, such as HNCB/15.");
    for (const { id, name } of editions) {
      const mine = since.filter(({ scope }) => editions.length === 1 || scope === null || scope === id);
      show(name, await audit.verifyDatabase(query, id, { key, since: mine }));
    }
    if (which === undefined) await showDeletedConferences(query, editions, since, key);
  });
}

export async function exportTrail(which: string | undefined, options: { key?: string }): Promise<void> {
  const key = publicKey(options.key)?.export({ format: "jwk" });
  await withEditions(which, (query, editions) =>
    audit.exportTrail(query, onlyOne(editions), key, (text) => void process.stdout.write(text)),
  );
}

export async function printHead(which: string | undefined): Promise<void> {
  await withEditions(which, async (query, editions) => showHead(await audit.newestHead(query, onlyOne(editions))));
}

function onlyOne(editions: readonly Edition[]): string {
  if (editions.length === 1) return editions[0]!.id;
  if (editions.length === 0) throw new CommandRefused("There is no conference.");
  throw new UsageError(`Name one conference: ${editions.map(({ name }) => name).join(", ")}.`);
}

/** Returns the key in a file; without a file the public key of the server, or null if it has no key file. */
function publicKey(path: string | undefined): KeyObject | null {
  if (path === undefined) {
    const own = join(readConfig(process.env).keyDir, "signing-key.pem");
    return existsSync(own) ? createPublicKey(createPrivateKey(readFileSync(own))) : null;
  }
  const key = existsSync(path) ? readKey(readFileSync(path, "utf8")) : null;
  if (!key) throw new CommandRefused(`${path} has no public key (Ed25519, as JWK or PEM).`);
  return key;
}

function keptHeads(since: readonly string[] = [], key: KeyObject | null): KeptHead[] {
  return since.map((given) => {
    const text = existsSync(given) ? readFileSync(given, "utf8").trim() : given;
    const kept = readKeptHead(text, key);
    if (kept === null) throw new UsageError("--since must be a signed head, NUMBER:HASH, or a file with one of them.");
    if (typeof kept === "string") throw new CommandRefused(`The head of --since ${kept}.`);
    return kept;
  });
}

async function verifyFile(path: string, key: KeyObject | null, since: readonly string[] | undefined): Promise<void> {
  if (!existsSync(path)) throw new CommandRefused(`There is no file ${path}.`);
  show(path, await verifyExport(linesOf(createReadStream(path)), { key, since: keptHeads(since, key) }));
}

/** Runs `work` in one read-only transaction, with the conference that `which` names, or with all. */
async function withEditions(
  which: string | undefined,
  work: (query: Query, editions: readonly Edition[]) => Promise<void>,
): Promise<void> {
  await readDatabase(readConfig(process.env), async (tx) => {
    const query: Query = (sql, parameters) => tx.query(sql, [...parameters]);
    await audit.begin(query);
    const editions = await editionsOf(query, which);
    if (editions.length === 0) await refuseMissing(query, which);
    await work(query, editions);
  });
}

async function editionsOf(query: Query, which: string | undefined): Promise<Edition[]> {
  return (await query(
    `SELECT c.id, s.code || '/' || c.number AS name FROM conference c JOIN series s ON s.id = c.series_id
     WHERE $1::text IS NULL OR c.id::text = lower($1) OR s.code || '/' || c.number = $1 ORDER BY s.code, c.number`,
    [which ?? null],
  )) as Edition[];
}

/** Without `which`, a server whose conferences were all deleted still has something to verify. */
async function refuseMissing(query: Query, which: string | undefined): Promise<void> {
  const deleted = await deletedConferences(query);
  if (which === undefined && deleted.length > 0) return;
  const named = deleted.findLast(({ id, name }) => name === which || id === which?.toLowerCase());
  if (named) throw new CommandRefused(`${named.name} was deleted at ${named.at}. Its last signed head: ${named.head}`);
  throw new CommandRefused(`There is no conference${which ? ` ${which}` : ""}.`);
}

async function deletedConferences(query: Query): Promise<(Edition & { at: string; head: string })[]> {
  const sql =
    "SELECT id, symbol AS name, deleted_at::timestamptz(0)::text AS at, last_head AS head FROM deleted_conference ORDER BY deleted_at";
  return (await query(sql, [])) as (Edition & { at: string; head: string })[];
}

/** Lists the recorded deletions. Reports conferences that are gone although they have an audit trail or another kept head. */
async function showDeletedConferences(
  query: Query,
  editions: readonly Edition[],
  since: readonly KeptHead[],
  key: KeyObject | null,
): Promise<void> {
  const known = new Set(editions.map(({ id }) => id));
  const lastHashes = new Map<string, string>();
  for (const { id, name, at, head: jws } of await deletedConferences(query)) {
    const head = readKeptHead(jws, key) ?? "is not a signed head";
    if (typeof head === "string") fail(`${name}: it was deleted at ${at}, and its last head ${head}.`);
    else if (head.scope !== id)
      fail(`${name}: it was deleted at ${at}, and its last head is that of another conference.`);
    else {
      say(`${name} note: it was deleted at ${at}. Its last signed head is ${head.number}:${head.hash}`);
      lastHashes.set(id, head.hash);
    }
  }
  const scopes = await audit.scopesOf(query);
  for (const scope of scopes.filter((id) => !known.has(id)))
    fail(`${scope}: there is an audit trail of this conference, but the conference was deleted.`);
  for (const { scope, hash } of since)
    if (scope !== null && !known.has(scope) && lastHashes.get(scope) !== hash)
      fail(`${scope}: there is a kept head of this conference, but the conference was deleted.`);
}

function fail(sentence: string): void {
  say(sentence);
  process.exitCode = 1;
}

function showHead(head: { number: number; hash: string; signed: string; at: string } | null): void {
  if (!head) throw new CommandRefused("No head has been signed yet.");
  say(head.signed);
  process.stderr.write(`Entry ${head.number}, ${head.hash}, signed at ${head.at}.\n`);
}

function show(
  name: string,
  { entries, heads, number, hash, closed, findings, notes, count }: VerificationResult,
): void {
  for (const note of notes) say(`${name} note: ${note}`);
  for (const finding of findings) say(`${name}: ${finding}`);
  if (count > findings.length) say(`${name}: … and ${count - findings.length} more.`);
  const what = `${entries} entries, ${heads} signed heads, ${closed ? "closed" : "open"}, newest entry ${number}:${hash}`;
  say(count === 0 ? `${name}: the audit trail is intact. ${what}` : `${name}: ${count} problems. ${what}`);
  if (count > 0) process.exitCode = 1;
}
