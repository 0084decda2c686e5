import { beforeAll, describe, expect, it } from "@jest/globals";
import { people, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { withLock } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";

const ROWS =
  "rows { number action before field message delegation { country { code } } delegate { id function participation { id displayName } } }";
const MUTATION = `mutation E($input: EnrolDelegatesInput!) { enrolDelegates(input: $input) { __typename
  ... on EnrolDelegatesSuccess { dryRun ${ROWS} } ... on EnrolmentHasProblems { ${ROWS} } ... on DomainError { code message } } }`;

interface Row {
  country: string;
  name: string;
  function: string;
}
const row = (country: string, name: string, place = "DELEGATE"): Row => ({ country, name, function: place });

async function enrolIn(conferenceId: string, rows: readonly Row[], by: Client, dryRun = false): Promise<any> {
  const { data, errors } = await by.send(MUTATION, { input: { conferenceId, rows, dryRun } });
  expect(errors).toBeUndefined();
  return data.enrolDelegates;
}
const actionsIn = (result: any): string[] => result.rows.map(({ action }: any) => action);

describe("a list of delegates", () => {
  const server = useServer();
  let viewers: Viewers;
  let africa: OpenRoundTable;
  beforeAll(async () => {
    viewers = await signInViewers(server);
    africa = await openRoundTable(viewers.conference, "africa", []);
  });

  const enrol = (rows: readonly Row[], dryRun = false): Promise<any> =>
    enrolIn(viewers.conference.id, rows, viewers.as.secretariat, dryRun);
  /** Returns the delegates of a delegation as "function name", sorted. */
  const peopleOf = async (country: string, conferenceId = viewers.conference.id): Promise<string[]> => {
    const rows = await server.sql<{ line: string }>(
      `SELECT d.function || ' ' || p.display_name AS line FROM delegate d JOIN participation p ON p.id = d.participation_id
       JOIN delegation o ON o.id = d.delegation_id WHERE o.country_code = $1 AND o.conference_id = $2 AND d.withdrawn_at IS NULL ORDER BY 1`,
      [country, conferenceId],
    );
    return rows.map(({ line }) => line);
  };
  /** Reads everything that an enrolment can change. */
  const readTables = () =>
    server.sql(
      `SELECT (SELECT count(*) FROM account) AS accounts,
              (SELECT count(*) FROM participation WHERE conference_id = $1) AS participations,
              (SELECT count(*) FROM live_event WHERE scope_id = $1) AS events,
              (SELECT string_agg(id || function || coalesce(withdrawn_at::text, ''), ',' ORDER BY id) FROM delegate WHERE conference_id = $1) AS delegates`,
      [viewers.conference.id],
    );
  /** Returns the events of the conference that are recorded while `work` runs. */
  const conferenceEvents = async (work: () => Promise<void>): Promise<{ kind: string; body: any }[]> => {
    const { id } = viewers.conference;
    const [topic] = await server.sql("SELECT last_seq FROM live_topic WHERE topic_id = $1", [id]);
    await work();
    const query = "SELECT kind, body FROM live_event WHERE topic_id = $1 AND seq > $2 ORDER BY seq";
    return server.sql(query, [id, topic.last_seq]);
  };

  it("reports placeholders and similar names, which a line can overrule", async () => {
    const rows = ["Nguyễn Văn Hùng", "Nguyễn Văn Hưng", "Nguyen Van Hung", "TBC"].map((name) => row("KE", name));
    const problemsOf = async (lines: object[]): Promise<object[]> => {
      const input = { conferenceId: viewers.conference.id, rows: lines, dryRun: true };
      return (await viewers.as.secretariat.mutate("enrolDelegates", input, "rows { problem mayConfirmName }")).rows;
    };
    const fine = { problem: null, mayConfirmName: false };
    expect(await problemsOf([...rows, rows[0]!])).toEqual([
      fine,
      fine,
      { problem: "NAME_REPEATED", mayConfirmName: true },
      { problem: "NAME_PLACEHOLDER", mayConfirmName: true },
      { problem: "NAME_REPEATED", mayConfirmName: false },
    ]);
    expect(await problemsOf(rows.map((one) => ({ ...one, isNameConfirmed: true })))).toEqual(rows.map(() => fine));
  });

  it("is accepted only from the secretariat, even for a dry run", async () => {
    const before = await readTables();
    const others = people.filter((person) => person !== "secretariat");
    const codes = others.map(async (person) => {
      const results = await Promise.all(
        [true, false].map((dryRun) =>
          enrolIn(viewers.conference.id, [row("ZM", "Somebody")], viewers.as[person], dryRun),
        ),
      );
      return [person, ...results.map(({ code }) => code)];
    });
    expect(await Promise.all(codes)).toEqual(
      others.map((person) => {
        const code = person.endsWith("of another conference") ? "NOT_FOUND" : "NOT_ENTITLED";
        return [person, code, code];
      }),
    );
    expect(await readTables()).toEqual(before);
  });

  it("is explained row by row in a dry run, which changes nothing", async () => {
    const before = await readTables();
    const rows = [
      row("ZM", "Amina Newcomer", "ADVISER"),
      row("Zambia", "ADVISER of ZM", "DELEGATE"),
      row("zmb", " head of zm ", "HEAD"),
      row("Atlantis", "Nobody"),
    ];
    const result = await enrol(rows, true);
    expect(result).toMatchObject({ __typename: "EnrolDelegatesSuccess", dryRun: true });
    const delegation = { country: { code: "ZM" } };
    const noProblem = { field: null, message: null };
    expect(result.rows).toEqual([
      { number: 1, action: "ADD", before: null, ...noProblem, delegation, delegate: null },
      {
        number: 2,
        action: "CHANGE_FUNCTION",
        before: "ADVISER",
        ...noProblem,
        delegation,
        delegate: {
          id: expect.any(String),
          function: "ADVISER",
          participation: { id: expect.any(String), displayName: "ADVISER of ZM" },
        },
      },
      expect.objectContaining({ number: 3, action: "UNCHANGED", before: "HEAD" }),
      {
        number: 4,
        action: "PROBLEM",
        before: null,
        delegation: null,
        delegate: null,
        field: "country",
        message: expect.stringMatching(/^No deleg/),
      },
    ]);
    expect(await readTables()).toEqual(before);
  });

  it("is rejected as a whole if one row has a problem", async () => {
    const before = await readTables();
    const result = await enrol([row("ZM", "Amina Newcomer"), row("ZM", "", "ADVISER")]);
    expect(result).toMatchObject({ __typename: "EnrolmentHasProblems", code: "ENROLMENT_HAS_PROBLEMS" });
    expect(result.rows).toMatchObject([{ action: "ADD" }, { action: "PROBLEM", field: "name" }]);
    expect(await readTables()).toEqual(before);
  });

  it.each(["participation", "account"])(
    "names the line if the database unexpectedly rejects a new %s, also in a dry run",
    async (table) => {
      const rows = [row("ZM", "Amina Newcomer"), row("KE", "Unlucky Newcomer"), row("NG", "Chidi Newcomer")];
      const before = await readTables();
      await server.sql(
        `ALTER TABLE ${table} ADD CONSTRAINT unexpected CHECK (display_name <> 'Unlucky Newcomer') NOT VALID`,
      );
      try {
        for (const dryRun of [true, false]) {
          const result = await enrol(rows, dryRun);
          expect(result).toMatchObject({ __typename: "EnrolmentHasProblems" });
          const message = expect.stringMatching(/^The database does not accept this part.*unexpected/);
          expect(result.rows).toMatchObject([{ action: "ADD" }, { action: "PROBLEM", message }, { action: "ADD" }]);
        }
      } finally {
        await server.sql(`ALTER TABLE ${table} DROP CONSTRAINT unexpected`);
      }
      expect(await readTables()).toEqual(before);
    },
  );

  it("is applied once even if it is sent several times at the same moment", async () => {
    const rows = [row("KE", "Amina Newcomer", "ADVISER"), row("NG", "Chidi Newcomer"), row("KE", "ADVISER of KE")];
    const results = await Promise.all([1, 2, 3].map(() => enrol(rows)));
    expect(results.map((one) => actionsIn(one).join()).sort()).toEqual([
      "ADD,ADD,CHANGE_FUNCTION",
      "UNCHANGED,UNCHANGED,UNCHANGED",
      "UNCHANGED,UNCHANGED,UNCHANGED",
    ]);
    const first = results.find((one) => one.rows[0].action === "ADD");
    expect(first.rows[0].delegate).toMatchObject({
      function: "ADVISER",
      participation: { displayName: "Amina Newcomer" },
    });
    expect(first.rows[2]).toMatchObject({ before: "ADVISER", delegate: { function: "DELEGATE" } });
    expect(await peopleOf("KE")).toEqual([
      "ADVISER Amina Newcomer",
      "ALTERNATE ALTERNATE of KE",
      "DELEGATE ADVISER of KE",
      "HEAD Head of KE",
    ]);
    const before = await readTables();
    expect(actionsIn(await enrol(rows))).toEqual(["UNCHANGED", "UNCHANGED", "UNCHANGED"]);
    expect(await readTables()).toEqual(before);
  });

  it("publishes the same events as single changes, in every round table where the delegation has a seat", async () => {
    const rows = [
      row("GH", "Kofi Newcomer", "HEAD"),
      row("GH", "Head of GH", "ADVISER"),
      row("GH", "ADVISER of GH", "DELEGATE"),
      row("US", "Pat Newcomer"), // belongs to another region
    ];
    let inAfrica: any[] = [];
    const recorded = await conferenceEvents(async () => {
      inAfrica = await eventsDuring(africa, async () => {
        const result = await enrol(rows);
        expect(actionsIn(result)).toEqual(["ADD", "CHANGE_FUNCTION", "CHANGE_FUNCTION", "ADD"]);
      });
    });
    expect(recorded.map(({ kind }) => kind)).toEqual([
      "DELEGATE_ADDED",
      "HEAD_HANDED_OVER",
      "DELEGATE_FUNCTION_CHANGED",
      "DELEGATE_FUNCTION_CHANGED",
      "DELEGATE_ADDED",
    ]);
    const [added, handedOver, former, adviser] = recorded.map(({ body }) => body);
    expect(handedOver).toEqual({
      delegationId: added.delegationId,
      delegateId: added.delegateId,
      previousId: former.delegateId,
    });
    // The former head first becomes an alternate and then gets the function that the list gives.
    expect(former).toMatchObject({ before: "ALTERNATE", function: "ADVISER" });
    expect(adviser).toMatchObject({ before: "ADVISER", function: "DELEGATE" });
    expect(inAfrica.map((event) => event.__typename)).toEqual([
      "DelegateAddedEvent",
      "HeadHandedOverEvent",
      "DelegateFunctionChangedEvent",
      "DelegateFunctionChangedEvent",
    ]);
    expect(await peopleOf("GH")).toEqual([
      "ADVISER Head of GH",
      "ALTERNATE ALTERNATE of GH",
      "DELEGATE ADVISER of GH",
      "HEAD Kofi Newcomer",
    ]);
  });

  it("can make another member the head, which is a single event if the former head becomes an alternate", async () => {
    const events = await conferenceEvents(async () => {
      const result = await enrol([row("TZ", "Head of TZ", "ALTERNATE"), row("TZ", "ADVISER of TZ", "HEAD")]);
      expect(actionsIn(result)).toEqual(["CHANGE_FUNCTION", "CHANGE_FUNCTION"]);
    });
    expect(events.map(({ kind }) => kind)).toEqual(["HEAD_HANDED_OVER"]);
    expect(await peopleOf("TZ")).toEqual(["ALTERNATE ALTERNATE of TZ", "ALTERNATE Head of TZ", "HEAD ADVISER of TZ"]);
  });

  it("recognises people who were withdrawn and return", async () => {
    const { rows } = await enrol([row("UG", "Grace Returning")]);
    const { id: delegateId, participation } = rows[0].delegate;
    await viewers.as.secretariat.mutate("withdrawDelegate", { delegateId });
    const again = await enrol([row("UG", "GRACE RETURNING", "ADVISER")]);
    expect(actionsIn(again)).toEqual(["ADD"]);
    expect(again.rows[0].delegate.id).not.toBe(delegateId);
    expect(again.rows[0].delegate.participation.id).toBe(participation.id);
  });

  it("lets new people sign in with a code and vote at once, but does not change who may vote in an open ballot", async () => {
    const conference = await buildConference(server, { number: 2, africanDelegations: 1 });
    const [roundTable, secretariat] = await Promise.all([
      openRoundTable(conference, "africa", []),
      conference.as("secretariat"),
    ]);
    const { rows } = await enrolIn(conference.id, [row("ZM", "Mary Voter")], secretariat);
    const participationIds = [rows[0].delegate.participation.id];
    const { codes } = await secretariat.mutate("issueAccessCodes", { participationIds }, "codes { accessCode }");
    const mary = await server.signIn(codes[0].accessCode as string);
    await mary.execute("CheckIn", { roundTableId: roundTable.id });
    const ballotId = await openBallot(roundTable);
    expect(await mary.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    await enrolIn(conference.id, [row("ZM", "Late Comer")], secretariat);
    const query = "query($id: ID!) { ballot(id: $id) { eligibleDelegations { delegation { country { code } } } } }";
    const { data } = await roundTable.chair.send(query, { id: ballotId });
    expect(data.ballot.eligibleDelegations).toEqual([{ delegation: { country: { code: "ZM" } } }]);
  });

  it("locks no delegation when a long list is only checked", async () => {
    const rows = Array.from({ length: 501 }, (_, place) => row("ZM", `Long list ${place}`));
    await withLock(
      server,
      "SELECT FROM delegation WHERE conference_id = $1 FOR UPDATE",
      [viewers.conference.id],
      async () => {
        expect(new Set(actionsIn(await enrol(rows, true)))).toEqual(new Set(["ADD", "PROBLEM"]));
      },
    );
  });

  it("may have 1 to 5,000 rows, and at most 50 people per delegation", async () => {
    const conference = await buildConference(server, { number: 3 });
    const secretariat = await conference.as("secretariat");
    const enrolMany = (rows: readonly Row[]) => enrolIn(conference.id, rows, secretariat);
    expect(await enrolMany([])).toMatchObject({ code: "INVALID_INPUT" });
    const countries = ["ZM", "KE", "NG", "GH", "TZ", "UG", "CA", "US"];
    const rows = Array.from({ length: 5_001 }, (_, place) => row(countries[place % 8]!, `P${place}`));
    expect(await enrolMany(rows)).toMatchObject({ code: "INVALID_INPUT" });
    const full = await enrolMany(rows.slice(0, 500));
    expect(full.code).toBe("ENROLMENT_HAS_PROBLEMS");
    expect(full.rows).toHaveLength(500);
    const result = await enrolMany(rows.slice(0, 320));
    expect(new Set(actionsIn(result))).toEqual(new Set(["ADD"]));
    expect(await peopleOf("CA", conference.id)).toHaveLength(1 + 40);
  });
});
