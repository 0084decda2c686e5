// Covers: verification/ domain/ballot/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { createHash } from "node:crypto";
import pg from "pg";
import type { Check } from "../../src/verification/recount/findings.js";
import { type Recount, recountConference } from "../../src/verification/recount/recount.js";
import { outsiders, signInViewers, type Viewers } from "../support/viewers.js";
import { type CommandResult, runCommand } from "../support/command.js";
import { createTestDatabase } from "../support/database.mjs";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const server = useServer();
let viewers: Viewers;
let roundTable: OpenRoundTable;
let client: pg.Client;
/** A declared ballot, and one that the chair has closed but not declared. */
let declared: string;
let closed: string;

const query = async (text: string, parameters: readonly unknown[]): Promise<unknown[]> =>
  (await client.query(text, [...parameters])).rows as unknown[];
const recount = (): Promise<Recount> => recountConference(query, viewers.conference.id);

/**
 * In the statements below, $ballot is the declared ballot, $ballots are both, and $ours selects rows of the conference.
 */
const statement = (text: string): string =>
  text
    .replaceAll("$ballots", `('${declared}', '${closed}')`)
    .replaceAll("$ballot", `'${declared}'`)
    .replaceAll(
      "$ours",
      `delegation_id IN (SELECT id FROM delegation WHERE conference_id = '${viewers.conference.id}')`,
    );

/**
 * Changes the database with all triggers and foreign keys off. Returns the findings of a recount and rolls the changes
 * back.
 */
async function findingsAfter(
  statements: readonly string[],
  keep: { readonly hashes: boolean } = { hashes: false },
): Promise<{ check: Check; expected: string; found: string }[]> {
  await client.query("BEGIN");
  try {
    await client.query("SET LOCAL session_replication_role = replica");
    const unhash = "UPDATE decision SET roll_hash = NULL, proof_hash = NULL WHERE ballot_id IN $ballots";
    for (const text of keep.hashes ? statements : [unhash, ...statements]) {
      const { rowCount } = await client.query(statement(text));
      expect([text, rowCount]).not.toEqual([text, 0]);
    }
    const { findings } = await recount();
    expect(findings.filter(({ ballotId }) => ballotId !== declared)).toEqual([]);
    return findings.map(({ check, expected, found }) => ({ check, expected, found }));
  } finally {
    await client.query("ROLLBACK");
  }
}

/** Returns the checks that have a finding. Hashes are left out, because nearly every change affects them. */
const checksAfter = async (...statements: string[]): Promise<Check[]> => [
  ...new Set((await findingsAfter(statements)).map(({ check }) => check)),
];
const hashesAfter = async (...statements: string[]): Promise<Check[]> =>
  (await findingsAfter(statements, { hashes: true }))
    .map(({ check }) => check)
    .filter((check) => check.endsWith("_HASH"));

const A_VOTE =
  "ballot_id = $ballot AND delegation_id = (SELECT delegation_id FROM vote WHERE ballot_id = $ballot AND choice = 'FOR' ORDER BY 1 LIMIT 1)";
const AN_HOUR_AGO = ["UPDATE presence_record SET at = at - interval '1 hour' WHERE $ours"];

beforeAll(async () => {
  viewers = await signInViewers(server);
  roundTable = await openRoundTable(viewers.conference);
  const heads = [...roundTable.heads.values()];
  await fileAll(roundTable.recommendationId);
  declared = await openBallot(roundTable, { tallyVisibility: "LIVE" });
  for (const [index, head] of heads.slice(0, 5).entries())
    await head.execute("CastVote", { ballotId: declared, choice: index < 3 ? "FOR" : "AGAINST" });
  await heads[4]!.mutate("changeVote", { ballotId: declared, choice: "ABSTAIN" });
  await roundTable.chair.mutate("closeBallot", { ballotId: declared });
  await roundTable.chair.mutate("declareDecision", { ballotId: declared });
  const proposed = await viewers.as.delegate.execute("ProposeRecommendation", {
    agendaItemId: roundTable.agendaItemId,
    title: "Another",
    text: "Text",
    locale: "EN",
  });
  await fileAll(proposed.recommendation.id);
  closed = await openBallot(
    { ...roundTable, recommendationId: proposed.recommendation.id },
    { tallyVisibility: "HIDDEN", majority: "TWO_THIRDS" },
  );
  for (const head of heads.slice(0, 2)) await head.execute("CastVote", { ballotId: closed, choice: "AGAINST" });
  await roundTable.chair.mutate("closeBallot", { ballotId: closed });
  client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
}, 40_000);
afterAll(() => client?.end());

async function fileAll(recommendationId: string): Promise<void> {
  for (const locale of ["AR", "FR", "ES"]) {
    const input = { recommendationId, expectedVersion: 1, locale, text: `Text ${locale}`, isConformed: true };
    await viewers.as.secretariat.mutateAsRead("fileTranslation", input);
  }
}

describe("a recount", () => {
  it("agrees with an unchanged database, and returns its numbers", async () => {
    const { findings, ballots, decisions, perBallot } = await recount();
    expect(findings).toEqual([]);
    expect({ ballots, decisions }).toEqual({ ballots: 2, decisions: 2 });
    expect(perBallot).toMatchObject([
      { ballotId: declared, outcome: "ADOPTED", for: 3, against: 1, abstain: 1, present: 6, quorum: 4, agrees: true },
      { ballotId: closed, outcome: "NOT_ADOPTED", for: 0, against: 2, abstain: 0, agrees: true },
    ]);
  });

  it("notes where check-ins were too recent to determine the presence, and only there", async () => {
    const texts = (await recount()).notes.filter((note) => note.ballotId === declared).map((note) => note.text);
    expect(texts.filter((text) => !/seconds before the (opening|close)|before decisions carried/.test(text))).toEqual(
      [],
    );
    await client.query("BEGIN; SET LOCAL session_replication_role = replica");
    for (const text of AN_HOUR_AGO) await client.query(statement(text));
    const { notes, findings } = await recount();
    await client.query("ROLLBACK");
    expect(findings).toEqual([]);
    expect(notes.filter((note) => note.text.includes("seconds"))).toEqual([]);
  });

  it.each<[string, Check[], string[]]>([
    ["a vote that was changed", ["RECORDS", "TALLY"], [`UPDATE vote SET choice = 'AGAINST' WHERE ${A_VOTE}`]],
    [
      "a vote that was changed together with its record",
      ["TALLY"],
      [
        `UPDATE vote_record SET choice = 'ABSTAIN' WHERE ${A_VOTE}`,
        "UPDATE vote v SET choice = r.choice FROM vote_record r WHERE (r.ballot_id, r.delegation_id, r.number) = (v.ballot_id, v.delegation_id, 1) AND r.choice = 'ABSTAIN' AND v.choice = 'FOR' AND v.ballot_id = $ballot",
      ],
    ],
    ["a missing vote", ["RECORDS", "TALLY"], [`DELETE FROM vote WHERE ${A_VOTE}`]],
    ["a missing record", ["RECORDS"], [`DELETE FROM vote_record WHERE ${A_VOTE}`]],
    [
      "a missing first record of a changed vote",
      ["RECORDS"],
      [
        "DELETE FROM vote_record WHERE ballot_id = $ballot AND number = 1 AND delegation_id IN (SELECT delegation_id FROM vote_record WHERE number = 2)",
      ],
    ],
    [
      "a vote and its record of a delegation that is not on the roll",
      ["ROLL", "PRESENCE"],
      [
        `DELETE FROM ballot_eligibility WHERE ${A_VOTE}`,
        "UPDATE decision SET eligible = eligible - 1, present_at_close = present_at_close - 2 WHERE ballot_id = $ballot",
      ],
    ],
    [
      "a vote after the close",
      ["TIMES"],
      ["vote SET cast_at", "vote_record SET at"].map(
        (what) =>
          `UPDATE ${what} = (SELECT closed_at + interval '1 microsecond' FROM ballot WHERE id = $ballot) WHERE ${A_VOTE}`,
      ),
    ],
    [
      "a vote before the opening",
      ["TIMES"],
      ["vote SET cast_at", "vote_record SET at"].map(
        (what) =>
          `UPDATE ${what} = (SELECT opened_at - interval '1 second' FROM ballot WHERE id = $ballot) WHERE ${A_VOTE}`,
      ),
    ],
    [
      "a vote before the delegation was admitted late",
      ["PRESENCE", "TIMES"],
      [
        `UPDATE ballot_eligibility SET (admitted_at, admitted_by_id) = (SELECT closed_at, opened_by_id FROM ballot WHERE id = $ballot) WHERE ${A_VOTE}`,
      ],
    ],
    ["another outcome", ["OUTCOME"], ["UPDATE decision SET outcome = 'NOT_ADOPTED' WHERE ballot_id = $ballot"]],
    [
      "an outcome that a decision cannot have",
      ["OUTCOME"],
      ["UPDATE decision SET outcome = 'ANNULLED' WHERE ballot_id = $ballot"],
    ],
    ["another threshold", ["THRESHOLD"], ["UPDATE decision SET threshold = 2, margin = 1 WHERE ballot_id = $ballot"]],
    [
      "a round that the rule set does not allow",
      ["ROUND"],
      [
        "UPDATE ballot SET round = 2, previous_round_id = (SELECT id FROM ballot WHERE id <> $ballot AND id IN $ballots) WHERE id = $ballot",
      ],
    ],
    ["another margin", ["THRESHOLD"], ["UPDATE decision SET margin = margin + 1 WHERE ballot_id = $ballot"]],
    [
      "another tally",
      ["THRESHOLD", "TALLY"],
      ["UPDATE decision SET votes_for = votes_for + 1 WHERE ballot_id = $ballot"],
    ],
    ["another quorum", ["QUORUM"], ["UPDATE decision SET quorum = quorum - 1 WHERE ballot_id = $ballot"]],
    ["another base of the quorum", ["QUORUM"], ["UPDATE decision SET quorum_base = 5 WHERE ballot_id = $ballot"]],
    ["another majority", ["DECISION"], ["UPDATE decision SET majority = 'UNANIMITY' WHERE ballot_id = $ballot"]],
    ["another number of members", ["DECISION"], ["UPDATE decision SET members = 7 WHERE ballot_id = $ballot"]],
    [
      "fewer delegations present, so that the quorum is missed",
      ["PRESENCE"],
      ["UPDATE decision SET present_at_close = 3, outcome = 'NO_QUORUM' WHERE ballot_id = $ballot"],
    ],
    [
      "more delegations present than the check-ins show",
      ["PRESENCE"],
      [
        ...AN_HOUR_AGO,
        "DELETE FROM presence_record WHERE id = (SELECT id FROM presence_record WHERE $ours AND delegation_id NOT IN (SELECT delegation_id FROM vote) LIMIT 1)",
        "UPDATE ballot SET present_at_open = 5 WHERE id IN $ballots",
        "UPDATE decision SET present_at_open = 5 WHERE ballot_id IN $ballots",
        "UPDATE ballot_eligibility e SET present_at_open = false, present_at_close = false WHERE e.ballot_id IN $ballots AND NOT EXISTS (SELECT FROM presence_record p WHERE p.delegation_id = e.delegation_id)",
        "UPDATE decision SET present_at_close = 5 WHERE ballot_id IN $ballots AND ballot_id <> $ballot",
      ],
    ],
    [
      "a changed presence on the roll",
      ["PRESENCE"],
      [...AN_HOUR_AGO, `UPDATE ballot_eligibility SET present_at_close = false WHERE ${A_VOTE}`],
    ],
    [
      "the text that was voted on",
      ["TEXT"],
      [
        "UPDATE recommendation_text t SET text = text || '!' FROM recommendation_version v, ballot b WHERE v.id = t.version_id AND v.recommendation_id = b.recommendation_id AND b.id = $ballot AND t.locale = v.original_locale",
      ],
    ],
    [
      "the title that was voted on",
      ["TEXT"],
      [
        "UPDATE recommendation_version v SET title = 'Other' FROM ballot b WHERE v.recommendation_id = b.recommendation_id AND b.id = $ballot",
      ],
    ],
    [
      "a translation that was voted on",
      ["TEXT"],
      [
        "UPDATE recommendation_text t SET text = text || '!' FROM recommendation_version v, ballot b WHERE v.id = t.version_id AND v.recommendation_id = b.recommendation_id AND b.id = $ballot AND t.locale = 'FR'",
      ],
    ],
    ["the hash of the text in all languages", ["TEXT"], ["UPDATE ballot SET subject_hash = 'ab' WHERE id = $ballot"]],
    ["the hash of the text's version", ["TEXT"], ["UPDATE ballot SET version_hash = 'ab' WHERE id = $ballot"]],
    ["a missing decision", ["DECISION"], ["DELETE FROM decision WHERE ballot_id = $ballot"]],
    [
      "a decision on a ballot that was cancelled",
      ["DECISION"],
      ["UPDATE ballot SET state = 'CANCELLED' WHERE id = $ballot"],
    ],
    ["an annulment without two people", ["DECISION"], ["UPDATE ballot SET state = 'ANNULLED' WHERE id = $ballot"]],
    ["votes in a consensus", ["MODE", "THRESHOLD"], ["UPDATE ballot SET mode = 'CONSENSUS' WHERE id = $ballot"]],
    [
      "an objection in a ballot with votes",
      ["MODE", "TALLY"],
      [
        "INSERT INTO consensus_objection (ballot_id, delegation_id, delegate_id, recorded_at) SELECT ballot_id, delegation_id, delegate_id, cast_at FROM vote WHERE ballot_id = $ballot LIMIT 1",
      ],
    ],
    ["votes in a roll-call vote without a call", ["MODE"], ["UPDATE ballot SET mode = 'ROLL_CALL' WHERE id = $ballot"]],
    [
      "a vote read in by one person",
      ["RECORDS", "READ_IN"],
      [`UPDATE vote_record SET source = 'READ_IN' WHERE ${A_VOTE}`],
    ],
  ])("finds %s", async (_what, checks, statements) => {
    expect((await checksAfter(...statements)).sort()).toEqual([...checks].sort());
  });

  it("reports what the rows give and what was stored, as numbers and without names", async () => {
    expect(await findingsAfter([`UPDATE vote SET choice = 'AGAINST' WHERE ${A_VOTE}`])).toEqual([
      {
        check: "RECORDS",
        expected: "0 votes that differ from their newest record",
        found: "1 votes that differ from their newest record",
      },
      {
        check: "TALLY",
        expected: "2 for, 2 against, 1 abstaining, 0 objecting",
        found: "3 for, 1 against, 1 abstaining, 0 objecting",
      },
    ]);
  });

  it("accepts a consensus, and a roll-call vote in which each vote follows its call", async () => {
    const consensus = [
      "UPDATE ballot SET mode = 'CONSENSUS', majority = 'CONSENSUS' WHERE id = $ballot",
      "DELETE FROM vote WHERE ballot_id = $ballot",
      "DELETE FROM vote_record WHERE ballot_id = $ballot",
      "UPDATE decision SET majority = 'CONSENSUS', votes_for = 0, votes_against = 0, abstentions = 0, threshold = 0, margin = 0 WHERE ballot_id = $ballot",
    ];
    expect(await checksAfter(...consensus)).toEqual([]);
    const objected = [
      ...consensus,
      "INSERT INTO consensus_objection (ballot_id, delegation_id, delegate_id, recorded_at) SELECT e.ballot_id, d.delegation_id, d.id, b.closed_at FROM ballot_eligibility e JOIN delegate d USING (delegation_id) JOIN ballot b ON b.id = e.ballot_id WHERE ballot_id = $ballot AND d.function = 'HEAD' LIMIT 1",
      "UPDATE decision SET objections = 1, margin = -1 WHERE ballot_id = $ballot",
    ];
    expect(await checksAfter(...objected)).toEqual(["OUTCOME"]);
    expect(
      await checksAfter(...objected, "UPDATE decision SET outcome = 'NOT_ADOPTED' WHERE ballot_id = $ballot"),
    ).toEqual([]);
    const rollCall = [
      "UPDATE ballot SET mode = 'ROLL_CALL' WHERE id = $ballot",
      "INSERT INTO ballot_call (ballot_id, number, delegation_id, called_at, called_by_id) SELECT b.id, row_number() OVER (ORDER BY r.at), r.delegation_id, r.at - interval '1 microsecond', b.opened_by_id FROM vote_record r JOIN ballot b ON b.id = r.ballot_id WHERE b.id = $ballot AND r.number = 1",
    ];
    expect(await checksAfter(...rollCall)).toEqual([]);
    expect(
      await checksAfter(
        ...rollCall,
        "UPDATE ballot_call SET called_at = called_at + interval '1 hour' WHERE number = 1",
      ),
    ).toEqual(["MODE"]);
  });

  it("accepts a vote that arrived before a scheduled close and was written just after it", async () => {
    const scheduled = [
      `UPDATE ballot SET closes_at = v.at, closed_at = v.at, closed_by_id = NULL FROM (SELECT max(cast_at) - interval '2 milliseconds' AS at FROM vote WHERE ballot_id = $ballot) v WHERE id = $ballot`,
    ];
    expect(await checksAfter(...scheduled)).toEqual([]);
  });

  it("computes the hashes of the roll and of the proof from canonical JSON", async () => {
    const [row] = (await query(
      `SELECT b.question, b.version_hash, s.code, s.version, d.members, d.eligible, d.quorum, d.threshold, b.closed_at,
         (SELECT json_agg(json_build_object('id', e.delegation_id, 'choice', v.choice) ORDER BY e.delegation_id)
          FROM ballot_eligibility e LEFT JOIN vote v USING (ballot_id, delegation_id) WHERE e.ballot_id = b.id) AS roll
       FROM ballot b JOIN decision d ON d.ballot_id = b.id JOIN rule_set s ON s.id = b.rule_set_id WHERE b.id = $1`,
      [declared],
    )) as any[];
    const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");
    const entries = row.roll.map(
      ({ id, choice }: { id: string; choice: string | null }) =>
        `{"admittedLate":false,"choice":${JSON.stringify(choice)},"delegation":"${id}","objected":false,"presentAtClose":true,"presentAtOpen":true}`,
    );
    const rollHash = sha256(`[${entries.join(",")}]`);
    const proof =
      `{"abstain":1,"against":1,"ballot":"${declared}","closedAt":"${row.closed_at.toISOString()}","countingVersion":3,"eligible":6,"for":3,` +
      `"majority":"SIMPLE","margin":0,"members":6,"mode":"RECORDED","objections":0,"outcome":"ADOPTED","presentAtClose":6,` +
      `"presentAtOpen":6,"question":${JSON.stringify(row.question)},"quorum":4,"quorumBase":6,"rollHash":"${rollHash}",` +
      `"round":1,"ruleSet":{"code":"${row.code}","version":${row.version}},"threshold":3,"versionHash":"${row.version_hash}"}`;
    const [stored] = await query("SELECT roll_hash, proof_hash FROM decision WHERE ballot_id = $1", [declared]);
    expect(stored).toEqual({ roll_hash: rollHash, proof_hash: sha256(proof) });
  });

  it.each<[string, Check[], string]>([
    ["a choice", ["ROLL_HASH"], `UPDATE vote SET choice = 'ABSTAIN' WHERE ${A_VOTE}`],
    ["a mark of presence", ["ROLL_HASH"], `UPDATE ballot_eligibility SET present_at_close = false WHERE ${A_VOTE}`],
    ["the question", ["PROOF_HASH"], "UPDATE ballot SET question = 'Other?' WHERE id = $ballot"],
    ["a number of the decision", ["PROOF_HASH"], "UPDATE decision SET present_at_close = 4 WHERE ballot_id = $ballot"],
    [
      "the moment of the close",
      ["PROOF_HASH"],
      "UPDATE ballot SET closed_at = closed_at + interval '1 hour' WHERE id = $ballot",
    ],
    ["the roll's hash", ["ROLL_HASH", "PROOF_HASH"], "UPDATE decision SET roll_hash = 'ab' WHERE ballot_id = $ballot"],
    ["the proof's hash", ["PROOF_HASH"], "UPDATE decision SET proof_hash = 'ab' WHERE ballot_id = $ballot"],
  ])("finds a change to %s by a hash", async (_what, checks, statements) => {
    expect(await hashesAfter(statements)).toEqual(checks);
  });
});

const RECOUNT = `query Recount($id: ID!) { recount(conferenceId: $id) { isConsistent decisionCount ballots { isConsistent notes ballot { id } findings { check expected found } } } }`;
const OF_DECISION = `query Decision($id: ID!) { ballot(id: $id) { decision { tally { for } recount { isConsistent findings { check } } } } }`;

describe("the API", () => {
  it.each([...outsiders, "facilitator", "rapporteur", "delegate", "observer"] as const)(
    "returns null to the %s for the recount of a conference",
    async (person) => {
      expect(await viewers.as[person].send(RECOUNT, { id: viewers.conference.id })).toMatchObject({
        data: { recount: null },
      });
    },
  );

  it("returns null for a conference that does not exist", async () => {
    for (const id of ["nothing", "019aa000-0000-7000-8000-000000000000"])
      expect((await viewers.as.secretariat.send(RECOUNT, { id })).data).toEqual({ recount: null });
  });

  it("returns the recount to the secretariat", async () => {
    const { data } = await viewers.as.secretariat.send(RECOUNT, { id: viewers.conference.id.toUpperCase() });
    expect(data.recount).toMatchObject({
      isConsistent: true,
      decisionCount: 2,
      ballots: [
        { isConsistent: true, ballot: { id: declared }, findings: [] },
        { isConsistent: true, ballot: { id: closed }, findings: [] },
      ],
    });
  });

  it("shows the recount of a decision to everyone who sees the decision, and to nobody else", async () => {
    const decisionFor = async (person: keyof Viewers["as"], id: string): Promise<unknown> =>
      (await viewers.as[person].send(OF_DECISION, { id })).data.ballot?.decision ?? null;
    const shown = (votes: number): object => ({ tally: { for: votes }, recount: { isConsistent: true, findings: [] } });
    expect(await decisionFor("delegate", declared)).toEqual(shown(3));
    expect(await decisionFor("observer", declared)).toEqual(shown(3));
    expect(await decisionFor("rapporteur", closed)).toEqual(shown(0));
    expect(await decisionFor("delegate", closed)).toBeNull();
    expect(await decisionFor("delegate of another region", declared)).toBeNull();
  });
});

describe("npm run recount", () => {
  const run = async (...args: string[]): Promise<CommandResult> => {
    const result = await runCommand(server, "recount", args);
    expect(result.err).not.toMatch(/\n\s+at /); // never a stack trace
    return result;
  };

  it("prints its usage and exits with code 2 if its arguments are invalid", async () => {
    const wrong = [["TEST/1", "TEST/2"], ["fifteen"], ["--fast"], ["test/1"]];
    for (const result of await Promise.all(wrong.map((args) => run(...args)))) {
      expect(result).toMatchObject({ code: 2, out: "" });
      expect(result.err).toMatch(/Usage: npm run recount|Unknown option '--fast'/);
    }
    expect(await run("--help")).toMatchObject({ code: 0, err: "", out: expect.stringContaining("SERIES/NUMBER") });
  });

  it("reports that a conference does not exist", async () => {
    expect(await run("NOWHERE/99")).toEqual({ code: 1, out: "", err: "There is no conference NOWHERE/99.\n" });
  });

  it("prints a line for each decision and a summary, while the server is running", async () => {
    const name = `${viewers.conference.series}/1`;
    const { code, out, err } = await run(name);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(out.startsWith(`${name}, Test conference 1\n`)).toBe(true);
    expect(out.replaceAll(/ +/g, " ")).toContain(`agrees ${name}/AFR/R.1 ADOPTED 3 1 1 0 6 4 ${declared}`);
    expect(out).toContain(closed);
    expect(out).toMatch(/Recounted 2 ballots of 1 conference: every decision matches its rows\.\n$/);
  });

  it("prints the differences and exits with code 1, even if the conference is given by its id", async () => {
    const name = `${viewers.conference.series}/1`;
    const set = async (outcome: string): Promise<void> => {
      await client.query("SET session_replication_role = replica");
      await client.query("UPDATE decision SET outcome = $1 WHERE ballot_id = $2", [outcome, closed]);
      await client.query("SET session_replication_role = origin");
    };
    await set("ADOPTED");
    try {
      const { code, out } = await run(viewers.conference.id);
      expect(code).toBe(1);
      expect(out).toContain(`DIFFERS  ${name}/AFR/R.2  ADOPTED`);
      expect(out).toContain(`${closed} OUTCOME: the rows give NOT_ADOPTED, but ADOPTED is stored.`);
      expect(out).toMatch(/Recounted 2 ballots of 1 conference: 1 does not match the rows\.\n$/);
      const { data } = await viewers.as.secretariat.send(RECOUNT, { id: viewers.conference.id });
      expect(data.recount).toMatchObject({
        isConsistent: false,
        ballots: [{ isConsistent: true }, { isConsistent: false }],
      });
    } finally {
      await set("NOT_ADOPTED");
    }
  });

  it("recounts all conferences if none is given", async () => {
    const database = await createTestDatabase();
    const other = new pg.Client({ connectionString: database.url });
    await other.connect();
    await other.query("SET session_replication_role = replica"); // Rules and texts are not needed.
    await other.query(`WITH s AS (INSERT INTO series VALUES (gen_random_uuid(), 'BOTH', 'Series') RETURNING id)
      INSERT INTO conference (id, series_id, number, title, city, starts_on, ends_on, time_zone, working_languages, state, rule_set_id, series_title)
      SELECT gen_random_uuid(), s.id, n, 'Title ' || n, 'Lyon', now(), now(), 'Europe/Paris', '{en}', 'PLANNED', s.id, 'Series'
      FROM s, generate_series(1, 2) n`);
    await other.end();
    const { code, out } = await runCommand({ databaseUrl: database.url, keyDir: server.keyDir }, "recount", []);
    await database.drop();
    const none = ["", "No ballot was closed.", ""];
    const verdict = "Recounted 0 ballots of 2 conferences: every decision matches its rows.";
    const lines = ["BOTH/1, Title 1", ...none, "BOTH/2, Title 2", ...none, verdict, ""];
    expect({ code, lines: out.split("\n") }).toEqual({ code: 0, lines });
  });
});
