// Covers: audit-trail/ verification/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import pg from "pg";
import { begin, verifyDatabase } from "../../src/verification/trail/audit.js";
import type { VerificationResult } from "../../src/verification/trail/file.js";
import type { KeptHead } from "../../src/verification/trail/heads.js";
import type { Query } from "../../src/verification/trail/tables.js";
import { chainEntry, type EntryContent } from "../../src/audit-trail/trail-entry.js";
import { HeadSigner } from "../../src/audit-trail/head-signer.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";
import { runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { ask, openPresentation } from "../support/presentation.js";
import { publicKeyOf, signingKeyOf, useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let ballotId: string;
let client: pg.Client;

beforeAll(async () => {
  conference = await buildConference(server, { credentialsOfficer: true });
  roundTable = await openRoundTable(conference);
  const { chair, heads, recommendationId } = roundTable;
  await chair.execute("PostComment", { recommendationId, body: "A remark." });
  await ask(chair, await openPresentation(chair, roundTable.agendaItemId), "Who keeps the data?", false);
  ballotId = await openBallot(roundTable);
  for (const [index, head] of [...heads.values()].entries())
    await head.execute("CastVote", { ballotId, choice: index < 4 ? "FOR" : "AGAINST" });
  await chair.mutate("closeBallot", { ballotId });
  await chair.mutate("declareDecision", { ballotId });
  client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
  await waitForCompleteTrail(server, conference.id);
});
afterAll(() => client?.end());

const query: Query = async (sql, parameters) => (await client.query(sql, [...parameters])).rows as unknown[];
const verify = (since: readonly KeptHead[] = []): Promise<VerificationResult> =>
  verifyDatabase(query, conference.id, { key: publicKeyOf(server), since, lagSeconds: 0 });

/**
 * Verifies the audit trail after a superuser has switched off all triggers and keys and changed something. Rolls the
 * change back.
 */
async function after(
  tamper: (() => Promise<unknown>) | string,
  since: readonly KeptHead[] = [],
): Promise<VerificationResult> {
  await client.query("BEGIN; SET LOCAL session_replication_role = replica; SET LOCAL TIME ZONE 'UTC'");
  try {
    if (typeof tamper === "string") {
      const { rowCount } = await client.query(
        tamper
          .replaceAll("$scope", `'${conference.id}'`)
          .replaceAll("$ballot", `'${ballotId}'`)
          .replaceAll("$roundTable", `'${roundTable.id}'`)
          .replaceAll("$text", `'${roundTable.recommendationId}'`),
      );
      expect([tamper, rowCount]).not.toEqual([tamper, 0]);
    } else await tamper();
    return await verify(since);
  } finally {
    await client.query("ROLLBACK");
  }
}

const numberOf = (kind: string): string =>
  `(SELECT min(number) FROM trail_entry WHERE scope_id = $scope AND kind = '${kind}')`;
const VOTE = numberOf("VOTE_CAST");

/** Writes the chain again with altered entries and correct hashes, and signs its heads with a key. */
async function rebuild(alter: (content: EntryContent) => EntryContent, signer: HeadSigner | null): Promise<void> {
  const { rows } = await client.query<{ number: string; content: string }>(
    "SELECT number, content FROM trail_entry WHERE scope_id = $1 ORDER BY number",
    [conference.id],
  );
  let previous: Buffer = Buffer.alloc(32);
  for (const { number, content } of rows) {
    const link = chainEntry(alter(JSON.parse(content) as EntryContent), previous);
    previous = link.hash;
    await client.query(
      "UPDATE trail_entry SET content = $3, previous = $4, hash = $5, by = $6 WHERE scope_id = $1 AND number = $2",
      [conference.id, number, link.text, link.previous, link.hash, link.content.by],
    );
    if (!signer) continue;
    const at = new Date().toISOString().replace("Z", "000Z");
    const signed = await signer.sign(conference.id, { number: Number(number), hash: link.hash }, at);
    await client.query("UPDATE trail_head SET signed = $3, hash = $4, at = $5 WHERE scope_id = $1 AND number = $2", [
      ...[conference.id, number, signed, link.hash, at],
    ]);
  }
}

/** Signs heads like the server, but with any key. */
const signerWith = (signing: KeyObject): HeadSigner =>
  new HeadSigner({ signing, verifying: createPublicKey(signing), hash: () => Buffer.alloc(0) });

const changeVote = (content: EntryContent): EntryContent =>
  content.kind === "VOTE_CAST" ? { ...content, by: "00000000-0000-4000-8000-000000000000" } : content;

describe("an unchanged audit trail", () => {
  it("is intact and contains every vote with the person who cast it", async () => {
    await client.query("BEGIN; SET LOCAL TIME ZONE 'UTC'");
    const found = await verify();
    const { rows } = await client.query(
      "SELECT count(*)::int AS n, count(by)::int AS by FROM trail_entry WHERE scope_id = $1 AND kind = 'VOTE_CAST'",
      [conference.id],
    );
    await client.query("ROLLBACK");
    expect(found.findings).toEqual([]);
    expect(found.heads).toBeGreaterThanOrEqual(1);
    expect(rows).toEqual([{ n: 6, by: 6 }]);
  });

  it("is verified in a read-only transaction", async () => {
    await begin(query);
    const { findings } = await verify();
    await expect(client.query("CREATE TABLE t ()")).rejects.toThrow(/read-only/);
    await client.query("ROLLBACK");
    expect(findings).toEqual([]);
  });

  it("contains its own earlier head", async () => {
    const { number, hash } = await after("SELECT 1");
    const found = await after("SELECT 1", [{ scope: conference.id, number, hash }]);
    expect(found.findings).toEqual([]);
  });
});

describe("the verifier finds", () => {
  it.each([
    [
      "a changed entry",
      `UPDATE trail_entry SET content = replace(content, '"FOR"', '"AGAINST"') WHERE scope_id = $scope AND number = ${VOTE}`,
      /VOTE_CAST\): its hash does not match/,
    ],
    [
      "an entry with the same value in another form",
      `UPDATE trail_entry SET content = replace(content, '{', '{ ') WHERE scope_id = $scope AND number = ${VOTE}`,
      /not in canonical form/,
    ],
    [
      "an entry removed from the middle",
      `DELETE FROM trail_entry WHERE scope_id = $scope AND number = ${VOTE}`,
      /1 entry is missing/,
    ],
    [
      "a missing end",
      `DELETE FROM trail_entry WHERE scope_id = $scope AND number >= ${numberOf("BALLOT_CLOSED")}`,
      /is not in the audit trail|which does not exist/,
    ],
    [
      "another time in an entry's column",
      `UPDATE trail_entry SET at = at - interval '1 hour' WHERE scope_id = $scope AND number = ${VOTE}`,
      /column "at"/,
    ],
    [
      "another person in an entry's column",
      `UPDATE trail_entry SET by = gen_random_uuid() WHERE scope_id = $scope AND number = ${VOTE}`,
      /column "by"/,
    ],
    [
      "two entries in another order",
      `UPDATE trail_entry e SET content = o.content, hash = o.hash, previous = o.previous FROM trail_entry o WHERE e.scope_id = $scope AND o.scope_id = $scope AND e.number = ${VOTE} AND o.number = e.number + 1`,
      /does not follow|has the number/,
    ],
    [
      "a forged signature",
      "UPDATE trail_head SET signed = overlay(signed placing 'AAAA' from length(signed) - 40) WHERE scope_id = $scope",
      /signature that does not match the key/,
    ],
    [
      "a head that signs another entry",
      `UPDATE trail_head SET number = (
         SELECT max(number) FROM trail_entry e WHERE scope_id = $scope AND NOT EXISTS (SELECT FROM trail_head h WHERE (h.scope_id, h.number) = (e.scope_id, e.number))
       ) WHERE scope_id = $scope AND number = (SELECT max(number) FROM trail_head WHERE scope_id = $scope)`,
      /signs entry/,
    ],
    [
      "an outcome changed in its table",
      "UPDATE decision SET outcome = 'NOT_ADOPTED' WHERE ballot_id = $ballot",
      /decision .* outcome "ADOPTED", but the table has "NOT_ADOPTED"/,
    ],
    [
      "a missing decision",
      "DELETE FROM decision WHERE ballot_id = $ballot",
      /recorded decision .* which is not in the table/,
    ],
    [
      "a vote changed in its table",
      "UPDATE vote SET choice = 'AGAINST' WHERE ballot_id = $ballot AND choice = 'FOR'",
      /vote .* choice "FOR", but the table has "AGAINST"/,
    ],
    [
      "a vote's record changed",
      "UPDATE vote_record SET choice = 'AGAINST' WHERE ballot_id = $ballot AND choice = 'FOR'",
      /vote_record .* choice "FOR"/,
    ],
    [
      "a vote inserted",
      "INSERT INTO vote (ballot_id, delegation_id, choice, delegate_id) SELECT ballot_id, gen_random_uuid(), 'FOR', delegate_id FROM vote WHERE ballot_id = $ballot LIMIT 1",
      /vote: the table has rows that no entry recorded. Number of rows: 1/,
    ],
    [
      "a record of a vote inserted",
      "INSERT INTO vote_record (ballot_id, delegation_id, number, choice, participation_id) SELECT ballot_id, delegation_id, 2, 'AGAINST', participation_id FROM vote_record WHERE ballot_id = $ballot LIMIT 1",
      /vote_record: the table has 1 rows that no entry recorded/,
    ],
    [
      "a delegate changed on a vote",
      "UPDATE vote SET delegate_id = gen_random_uuid() WHERE ballot_id = $ballot",
      /delegate_id/,
    ],
    [
      "a changed text that existed before the audit trail",
      "UPDATE recommendation_text SET text = 'Another' WHERE locale = 'EN' AND version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = $text)",
      /recommendation_text: the row .* was changed/,
    ],
    [
      "a comment reworded",
      "UPDATE comment SET body = 'Another remark.' WHERE round_table_id = $roundTable",
      /comment .* body a different text/,
    ],
    [
      "a question from the floor reworded",
      "UPDATE audience_question SET text = 'Another?' WHERE round_table_id = $roundTable",
      /audience_question .* text a different text/,
    ],
    [
      "the question of a ballot changed",
      "UPDATE ballot SET question = 'Another?' WHERE id = $ballot",
      /ballot .* question/,
    ],
    [
      "an event changed after it was chained",
      "UPDATE live_event SET body = body || '{\"choice\": \"ABSTAIN\"}' WHERE scope_id = $scope AND kind = 'VOTE_CAST'",
      /different payload value "choice" in the log/,
    ],
    [
      "another person in the log",
      "UPDATE live_event SET by = gen_random_uuid() WHERE scope_id = $scope AND kind = 'VOTE_CAST'",
      /different "by" in the log/,
    ],
    [
      "an event removed from the log",
      "DELETE FROM live_event WHERE scope_id = $scope AND kind = 'BALLOT_OPENED'",
      /Number of missing events: 1/,
    ],
    [
      "a head shown with another hash",
      "UPDATE trail_head SET hash = decode(repeat('ab', 32), 'hex') WHERE scope_id = $scope",
      /is stored with a different hash or time than it signs/,
    ],
    [
      "a head shown with another time",
      "UPDATE trail_head SET at = at - interval '1 day' WHERE scope_id = $scope",
      /is stored with a different hash or time than it signs/,
    ],
    [
      "an entry that contains a NUL character",
      "UPDATE trail_entry SET content = replace(content, '\"record\":{', '\"record\":{\"\\u0000\":1,') WHERE scope_id = $scope AND kind = 'VOTE_CAST'",
      /its hash does not match/,
    ],
    [
      "an entry inserted",
      "INSERT INTO trail_entry SELECT scope_id, number + 1, gen_random_uuid(), 1, kind, at, by, content, previous, hash FROM trail_entry WHERE scope_id = $scope AND number = (SELECT max(number) FROM trail_entry WHERE scope_id = $scope)",
      /does not follow/,
    ],
    [
      "another first entry",
      "UPDATE trail_entry SET content = replace(content, 'rotunda-trail/2', 'rotunda-trail/1') WHERE scope_id = $scope AND number = 0",
      /not have the format of an entry/,
    ],
  ])("%s", async (_what, statement, sentence) => {
    const { findings, count } = await after(statement);
    expect(count).toBeGreaterThan(0);
    expect(findings.join("\n")).toMatch(sentence);
  });

  it("a recomputed chain, by its old heads", async () => {
    const { findings } = await after(() => rebuild(changeVote, null));
    expect(findings.join("\n")).toMatch(/head at entry \d+ signs a different hash/);
  });

  it("a recomputed chain that was signed with another key", async () => {
    const { privateKey } = generateKeyPairSync("ed25519");
    const { findings } = await after(() => rebuild(changeVote, signerWith(privateKey)));
    expect(findings.join("\n")).toMatch(/signature that does not match the key/);
  });

  it("a recomputed chain that was signed with the server's own key, by a head that was kept", async () => {
    const rewrite = async (): Promise<void> => {
      await rebuild(changeVote, signerWith(signingKeyOf(server)));
      await client.query(
        "UPDATE live_event SET by = '00000000-0000-4000-8000-000000000000' WHERE kind = 'VOTE_CAST' AND scope_id = $1",
        [conference.id],
      );
    };
    const { number, hash } = await after("SELECT 1");
    expect((await after(rewrite)).findings).toEqual([]); // the chain alone does not reveal this
    const { findings } = await after(rewrite, [{ scope: conference.id, number, hash }]);
    expect(findings).toEqual([expect.stringMatching(/differs from the earlier head that was kept/)]);
  });

  it("rows that only an event of an omitted kind records", async () => {
    const forge = async (): Promise<void> => {
      await client.query("UPDATE vote SET choice = 'AGAINST' WHERE ballot_id = $1", [ballotId]);
      await client.query(
        `INSERT INTO live_event (scope_id, topic_id, seq, mark, prior, kind, body, record)
         SELECT $1, $2, 1 + max(e.seq), 1, 1, 'TURNOUT_CHANGED', '{}', jsonb_build_object('vote_record', (SELECT jsonb_agg(to_jsonb(v) || '{"choice": "AGAINST", "number": 9}') FROM vote_record v WHERE v.ballot_id = $3))
         FROM live_event e WHERE e.topic_id = $2`,
        [conference.id, roundTable.id, ballotId],
      );
      await client.query("UPDATE live_topic SET last_seq = last_seq + 1 WHERE topic_id = $1", [roundTable.id]);
    };
    const { findings } = await after(forge);
    expect(findings.join("\n")).toMatch(
      /TURNOUT_CHANGED\) .* has a kind that the audit trail omits, but it recorded rows/,
    );
    expect(findings.join("\n")).toMatch(/with choice "FOR", but the table has "AGAINST"/);
  });

  it("the different one among several kept heads of the same entry", async () => {
    const { number, hash } = await after("SELECT 1");
    const heads = [hash, "ab".repeat(32), hash].map((one) => ({ scope: conference.id, number, hash: one }));
    expect((await after("SELECT 1", heads)).findings).toEqual([
      expect.stringMatching(/differs from the earlier head that was kept/),
    ]);
  });

  it("a removed end of the chain and its heads, by a head that was kept", async () => {
    const { number, hash } = await after("SELECT 1");
    const { findings } = await after(async () => {
      await client.query("DELETE FROM trail_head WHERE scope_id = $1 AND number = $2", [conference.id, number]);
      await client.query("DELETE FROM trail_entry WHERE scope_id = $1 AND number = $2", [conference.id, number]);
    }, [{ scope: conference.id, number, hash }]);
    expect(findings.join("\n")).toMatch(/its end is missing/);
  });
});

describe("a running server", () => {
  it("neither continues nor signs a rewritten chain, and continues those of other conferences", async () => {
    const [other, intact] = await Promise.all(
      [2, 3].map((number) => buildConference(server, { number, africanDelegations: 1 })),
    );
    const chair = await other!.as("facilitator-africa");
    const open = () => chair.execute("OpenRoundTable", { roundTableId: other!.roundTableIds.get("africa") });
    await waitForCompleteTrail(server, other!.id);
    const rows = async (): Promise<unknown[]> =>
      query(
        `SELECT (SELECT count(*) FROM trail_entry WHERE scope_id = $1) AS entries,
                (SELECT count(*) FROM trail_head WHERE scope_id = $1) AS heads`,
        [other!.id],
      );
    const before = await rows();
    const last = "scope_id = $1 AND number = (SELECT max(number) FROM trail_entry WHERE scope_id = $1)";
    const [{ hash }] = (await query(`SELECT hash FROM trail_entry WHERE ${last}`, [other!.id])) as [{ hash: Buffer }];
    const rewrite = async (to: Buffer): Promise<void> => {
      await client.query("SET session_replication_role = replica");
      await client.query(`UPDATE trail_entry SET hash = $2 WHERE ${last}`, [other!.id, to]);
      await client.query("SET session_replication_role = origin");
    };
    await rewrite(Buffer.alloc(32, 7));
    try {
      await open();
      await eventually(() =>
        server.logged.some((line) => line.includes(`The audit trail of conference ${other!.id} was rewritten`)),
      );
      await (
        await intact!.as("facilitator-africa")
      ).execute("OpenRoundTable", { roundTableId: intact!.roundTableIds.get("africa") });
      await waitForCompleteTrail(server, intact!.id);
      expect(await rows()).toEqual(before);
    } finally {
      await rewrite(hash);
    }
    for (const { id } of [other!, intact!]) expect((await verifiedTrail(server, id)).findings).toEqual([]);
  });

  it("continues a chain without a gap after an error in the middle of a batch", async () => {
    const other = await buildConference(server, { number: 4, africanDelegations: 1 });
    const chair = await other.as("facilitator-africa");
    const roundTableId = other.roundTableIds.get("africa")!;
    await chair.execute("OpenRoundTable", { roundTableId });
    await waitForCompleteTrail(server, other.id);
    // The server has already written the new entries when it waits for this lock.
    await client.query("BEGIN");
    await client.query("SELECT FROM live_taken WHERE topic_id = $1 FOR UPDATE", [roundTableId]);
    await chair.mutate("suspendRoundTable", { roundTableId });
    const waiting = "SELECT pid FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))";
    const [{ pid }] = (await query("SELECT pg_backend_pid() AS pid", [])) as [{ pid: number }];
    let blocked: { pid: number }[] = [];
    await eventually(async () => (blocked = await server.sql(waiting, [pid])).length > 0);
    await server.sql("SELECT pg_cancel_backend($1)", [blocked[0]!.pid]);
    await client.query("ROLLBACK");
    expect((await verifiedTrail(server, other.id)).findings).toEqual([]);
  });
});

describe("an event that is not chained yet", () => {
  it("causes no finding until it has waited too long, and neither does the row that it recorded", async () => {
    const lock = "hashtextextended('trail ' || $1::text, 0)";
    await server.sql(`SELECT pg_advisory_lock(${lock})`, [conference.id]); // The server now skips this conference.
    await roundTable.chair.execute("PostComment", {
      recommendationId: roundTable.recommendationId,
      body: "A moment ago.",
    });
    const options = { key: publicKeyOf(server), lagSeconds: 60 };
    await begin(query);
    const soon = await verifyDatabase(query, conference.id, options);
    const late = await verifyDatabase(query, conference.id, { ...options, lagSeconds: 0 });
    await client.query("ROLLBACK");
    await server.sql(`SELECT pg_advisory_unlock(${lock})`, [conference.id]);
    await waitForCompleteTrail(server, conference.id);
    expect(soon.findings).toEqual([]);
    expect(late.findings).toEqual([expect.stringMatching(/COMMENT_POSTED\) .* is not in the audit trail/)]);
  });
});

describe("a text that existed before the audit trail", () => {
  it("can be replaced through the API, and is then compared with its replacement", async () => {
    // The audit trail begins when this lock is released, so the text exists before it.
    await client.query("BEGIN; LOCK TABLE trail_entry IN ACCESS EXCLUSIVE MODE");
    const other = await buildConference(server, { number: 5, africanDelegations: 1 });
    const [text] = (await query(
      `INSERT INTO recommendation_text (version_id, locale, text, conformity)
       SELECT x.version_id, 'FR', 'Avant.', 'DRAFT' FROM recommendation_text x
       JOIN recommendation_version v ON v.id = x.version_id JOIN recommendation r ON r.id = v.recommendation_id
       JOIN round_table t ON t.id = r.round_table_id WHERE t.conference_id = $1 AND t.code = 'AFR' LIMIT 1
       RETURNING version_id AS "versionId", (SELECT recommendation_id FROM recommendation_version v WHERE v.id = version_id) AS id`,
      [other.id],
    )) as [{ id: string; versionId: string }];
    await client.query("COMMIT");
    await waitForCompleteTrail(server, other.id);
    const secretariat = await other.as("secretariat");
    const filed = await secretariat.mutateAsRead("fileTranslation", {
      recommendationId: text.id,
      locale: "FR",
      text: "Après.",
      isConformed: false,
      expectedVersion: 1,
    });
    expect(filed).toEqual({ __typename: "FileTranslationSuccess" });
    await waitForCompleteTrail(server, other.id);
    const found = async (tamper: string): Promise<string> => {
      await client.query("BEGIN; SET LOCAL session_replication_role = replica; SET LOCAL TIME ZONE 'UTC'");
      await client.query(tamper.replace("$version", `'${text.versionId}'`));
      const { findings } = await verifyDatabase(query, other.id, { key: publicKeyOf(server), lagSeconds: 0 });
      await client.query("ROLLBACK");
      return findings.join("\n");
    };
    const own = "WHERE version_id = $version AND locale =";
    expect(await found("SELECT 1")).toBe("");
    expect(await found(`UPDATE recommendation_text SET text = 'Jamais.' ${own} 'FR'`)).toMatch(/text_hash/);
    expect(await found(`DELETE FROM recommendation_text ${own} 'EN'`)).toMatch(/existed before .* is missing now/);
  });
});

describe("a closed audit trail", () => {
  it("accepts no more entries, and later events are reported", async () => {
    const other = await buildConference(server, { number: 6, africanDelegations: 1 });
    const close = () => runCommand(server, "admin", ["close-trail", "--conference", `${other.series}/6`]);
    expect(await close()).toMatchObject({ code: 0 });
    expect(await close()).toMatchObject({ code: 1, err: expect.stringContaining("was closed before") });
    const closed = await verifiedTrail(server, other.id);
    expect(closed).toMatchObject({ closed: true, findings: [] });
    await (await other.as("secretariat")).mutate("closeConference", { conferenceId: other.id });
    // The log need not keep these events for the audit trail any more, so the audit trail counts as complete.
    const late = await verifiedTrail(server, other.id);
    expect(late.number).toBe(closed.number);
    expect(late.notes.join("\n")).toMatch(/CONFERENCE_CLOSED\) .* came after the closing entry/);
    await client.query("BEGIN; SET LOCAL session_replication_role = replica; SET LOCAL TIME ZONE 'UTC'");
    await client.query(
      `INSERT INTO trail_entry SELECT scope_id, number + 1, NULL, NULL, 'X', at, by, content, previous, hash
       FROM trail_entry WHERE scope_id = $1 AND kind = 'TRAIL_CLOSED'`,
      [other.id],
    );
    const inserted = await verifyDatabase(query, other.id, { key: publicKeyOf(server), lagSeconds: 0 });
    await client.query("ROLLBACK");
    expect(inserted.findings.join("\n")).toMatch(/comes after the closing entry/);
  });
});
