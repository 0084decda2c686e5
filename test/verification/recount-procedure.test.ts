// Covers: verification/ domain/ballot/
import { TIMEOUTS } from "../../src/platform/database/pool-options.js";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { WRITTEN_LATE } from "../../src/verification/recount/checks.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { recountAfter } from "../support/recount.js";
import { nextCall, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";

const server = useServer();

const head = (roundTable: OpenRoundTable, code: string) => roundTable.heads.get(`head-${code}`)!;
const finding = (check: string) => ({ findings: [expect.objectContaining({ check })] });

describe("the recount of a consensus", () => {
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let ballotId: string;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 4 });
    roundTable = await openRoundTable(conference);
    ballotId = await openBallot(roundTable, { mode: "CONSENSUS" });
    await head(roundTable, "ng").mutate("objectToConsensus", { ballotId });
  });
  const after = (...statements: string[]) => recountAfter(server, conference.id, statements);
  const objected = (time: string) =>
    `UPDATE consensus_objection o SET recorded_at = b.${time} FROM ballot b WHERE b.id = o.ballot_id AND b.id = '${ballotId}'`;
  const unhashed = () => `UPDATE decision SET proof_hash = NULL, roll_hash = NULL WHERE ballot_id = '${ballotId}'`;
  const scheduled = () => `UPDATE ballot SET closes_at = closed_at, closed_by_id = NULL WHERE id = '${ballotId}'`;
  const decidedLater = () =>
    `UPDATE decision SET decided_at = decided_at + interval '1 hour' WHERE ballot_id = '${ballotId}'`;

  it("finds an objection that was recorded before the opening or after the close", async () => {
    expect(await after()).toMatchObject({ findings: [] });
    expect(await after(objected("opened_at - interval '1 microsecond'"))).toMatchObject(finding("TIMES"));
    expect(await after(objected("closed_at + interval '1 microsecond'"))).toMatchObject(finding("TIMES"));
  });

  it("finds an objection of a delegation that was admitted to the ballot later", async () => {
    const admitted = `UPDATE ballot_eligibility e SET (admitted_at, admitted_by_id) = (b.closed_at, b.opened_by_id) FROM ballot b, consensus_objection o
      WHERE b.id = '${ballotId}' AND e.ballot_id = b.id AND o.ballot_id = b.id AND o.delegation_id = e.delegation_id`;
    expect((await after(unhashed(), admitted)).findings).toContainEqual(expect.objectContaining({ check: "TIMES" }));
  });

  it("accepts and notes an objection that was written after a scheduled close, within the time limit of a statement", async () => {
    expect(WRITTEN_LATE / 1000).toBe(TIMEOUTS.statement_timeout + TIMEOUTS.lock_timeout);
    const late = (micros: number) => [
      scheduled(),
      decidedLater(),
      objected(`closed_at + interval '${micros} microseconds'`),
    ];
    expect(await after(...late(WRITTEN_LATE))).toMatchObject({
      findings: [],
      notes: expect.arrayContaining([
        { ballotId, text: "Votes or objections found in time by the schedule and written within seconds after it: 1." },
      ]),
    });
    expect(await after(...late(WRITTEN_LATE + 1))).toMatchObject(finding("TIMES"));
  });

  it("relies on the database to reject objections after the close", async () => {
    const objection = `INSERT INTO consensus_objection (ballot_id, delegation_id, delegate_id)
      SELECT e.ballot_id, e.delegation_id, d.id FROM ballot_eligibility e JOIN delegate d USING (delegation_id)
      WHERE e.ballot_id = '${ballotId}' AND NOT EXISTS (SELECT FROM consensus_objection o WHERE o.delegation_id = e.delegation_id) LIMIT 1`;
    await expect(server.sql(objection)).rejects.toMatchObject({
      code: "23000",
    });
  });
});

describe("the recount of a roll-call vote", () => {
  let conference: TestConference;
  let ballotId: string;
  beforeAll(async () => {
    conference = await buildConference(server, { number: 3, africanDelegations: 4 });
    const roundTable = await openRoundTable(conference);
    const { chair } = roundTable;
    const delegations = await delegationsOf(chair, conference);
    await head(roundTable, "ng").mutate("checkOut", { roundTableId: roundTable.id });
    // The order of the calls is Ghana, Kenya, Nigeria, Zambia. Nigeria is absent.
    ballotId = await openBallot(roundTable, { mode: "ROLL_CALL", firstCalledId: delegations.get("gh")!.id });
    await chair.mutate("callNextDelegation", await nextCall(chair, ballotId));
    const { delegateId } = delegations.get("gh")!.delegates.get("head")!;
    const { readIn } = await chair.mutate("proposeReadIn", { ballotId, delegateId, choice: "FOR" }, "readIn { id }");
    for (const country of ["ke", "zm"]) {
      await chair.mutate("callNextDelegation", await nextCall(chair, ballotId));
      await head(roundTable, country).execute("CastVote", { ballotId, choice: "FOR" });
    }
    await (await conference.as("secretariat")).mutate("confirmReadIn", { readInId: readIn.id });
    await chair.mutate("closeBallot", { ballotId });
  });
  const after = (...statements: string[]) => recountAfter(server, conference.id, statements);
  const delegation = (code: string) =>
    `(SELECT id FROM delegation WHERE conference_id = '${conference.id}' AND country_code = '${code}')`;
  const timeOfCall = (number: number) =>
    `(SELECT called_at FROM ballot_call WHERE ballot_id = '${ballotId}' AND number = ${number})`;
  const voteAt = (code: string, time: string) =>
    ["vote SET cast_at", "vote_record SET at"].map(
      (what) => `UPDATE ${what} = ${time} WHERE ballot_id = '${ballotId}' AND delegation_id = ${delegation(code)}`,
    );

  it("accepts a read-in vote that was confirmed after the turn of its delegation, and an absent delegation", async () => {
    const [marked] = await server.sql(
      "SELECT count(*)::int AS absent FROM ballot_eligibility WHERE ballot_id = $1 AND absent_at IS NOT NULL",
      [ballotId],
    );
    expect(marked).toEqual({ absent: 1 });
    expect(await after()).toMatchObject({ findings: [] });
  });

  it("finds a vote that was cast while another delegation was called, before or after its own turn", async () => {
    expect(await after(...voteAt("ZM", timeOfCall(2)))).toMatchObject(finding("MODE"));
    expect(await after(...voteAt("KE", timeOfCall(3)))).toMatchObject(finding("MODE"));
    expect(await after(...voteAt("ZM", timeOfCall(3)))).toMatchObject({ findings: [] });
  });

  it("finds a read-in vote that was entered after the turn of its delegation", async () => {
    const late = `UPDATE read_in SET proposed_at = ${timeOfCall(2)} WHERE ballot_id = '${ballotId}'`;
    expect(await after(late)).toMatchObject(finding("MODE"));
  });

  it("finds a delegation that was passed over as absent although it was checked in", async () => {
    const earlier = `UPDATE presence_record SET at = at - interval '1 hour' WHERE delegation_id = ${delegation("ZM")}`;
    const mark = `UPDATE ballot_eligibility SET absent_at = ${timeOfCall(2)} WHERE ballot_id = '${ballotId}' AND delegation_id = ${delegation("ZM")}`;
    expect(await after(earlier, mark)).toMatchObject(finding("PRESENCE"));
  });
});

describe("the recount of a quorum of the accredited delegations", () => {
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let ballotId: string;
  const credentials = (value: string) =>
    server.sql("UPDATE delegation SET credentials = $1 WHERE conference_id = $2 AND country_code = ANY('{GH,TZ,UG}')", [
      value,
      conference.id,
    ]);
  beforeAll(async () => {
    const quorum = { numerator: 1, denominator: 2, strict: true, basis: "ACCREDITED", at: ["OPEN_BALLOT"] };
    conference = await buildConference(server, { number: 2, rules: rulesWith({ code: "ACC", quorum }) });
    await credentials("PENDING");
    roundTable = await openRoundTable(conference);
    ballotId = await openBallot(roundTable);
    await credentials("ACCEPTED");
    await roundTable.chair.mutate("closeBallot", { ballotId });
  });
  const after = (...set: string[]) => {
    const statements = set.map((values) => `UPDATE decision SET ${values} WHERE ballot_id = '${ballotId}'`);
    return recountAfter(server, conference.id, statements);
  };
  const UNHASHED = "proof_hash = NULL, roll_hash = NULL";

  it("uses the number of accredited delegations at the close, not at the opening", async () => {
    const [row] = await server.sql(
      "SELECT b.quorum_base AS opened, d.quorum_base AS closed, d.present_at_close AS present FROM ballot b JOIN decision d ON d.ballot_id = b.id WHERE b.id = $1",
      [ballotId],
    );
    expect(row).toEqual({ opened: 3, closed: 6, present: 3 });
    expect(await after()).toMatchObject({ findings: [] });
  });

  it.each([
    ["more delegations present than the quorum base has", "quorum_base = 2, quorum = 2, outcome = 'NOT_ADOPTED'"],
    ["a quorum base with more delegations than there are members", "quorum_base = 7"],
    ["a quorum that does not match its base", "quorum_base = 6, quorum = 2"],
  ])("finds %s", async (_what, statements) => {
    expect(await after(`${UNHASHED}, ${statements}`)).toMatchObject(finding("QUORUM"));
  });
});
