import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { type DelegationIds, delegationsOf, participationOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";

const DELEGATION =
  "delegation { credentials mayVote votingSuspended credentialDecisions { before decision reason decidedBy { displayName } } }";

const server = useServer();
let conference: TestConference;
/**
 * Five of nine delegations are present, which is enough for a ballot. Each test changes the credentials of other
 * delegations.
 */
let roundTable: OpenRoundTable;
let secretariat: Client;
let officer: Client;
let delegations: Map<string, DelegationIds>;
beforeAll(async () => {
  conference = await buildConference(server, {
    number: 9,
    africanDelegations: 9,
    credentialsOfficer: true,
    furtherDelegates: ["ALTERNATE"],
  });
  [roundTable, secretariat, officer] = await Promise.all([
    openRoundTable(conference, "africa", [
      "head-zm",
      "head-ke",
      "head-ng",
      "head-gh",
      "head-tz",
      "head-ug",
      "head-sn",
      "head-rw",
      "head-ci",
    ]),
    conference.as("secretariat"),
    conference.as("officer"),
  ]);
  delegations = await delegationsOf(secretariat, conference);
});

const idOf = (country: string): string => delegations.get(country)!.id;
const delegateOf = (country: string, place: string): string =>
  delegations.get(country)!.delegates.get(place)!.delegateId;
const decide = (client: Client, country: string, decision: string, more: object = {}) =>
  client.mutateAsRead(
    "decideCredentials",
    { delegationId: idOf(country), decision, reason: "As examined.", ...more },
    DELEGATION,
  );
const openBallotOnNewText = async (): Promise<string> => {
  const input = { agendaItemId: roundTable.agendaItemId, title: "Text", text: "Text." };
  const { recommendation } = await roundTable.heads.get("head-zm")!.execute("ProposeRecommendation", input);
  return openBallot({ ...roundTable, recommendationId: recommendation.id });
};

describe("credentials officers", () => {
  it("cannot be found by people of another conference, and cannot appoint further officers", async () => {
    const other = await buildConference(server, { series: "OTHER", africanDelegations: 1 });
    const outsider = await other.as("secretariat");
    const participationId = await participationOf(officer);
    for (const [mutation, input] of [
      ["appointCredentialsOfficer", { participationId }],
      ["dismissCredentialsOfficer", { participationId }],
      ["decideCredentials", { delegationId: idOf("zm"), decision: "REJECTED", reason: "Because." }],
      ["suspendVotingRights", { delegationId: idOf("zm"), reason: "Because." }],
    ] as const)
      expect(await outsider.mutate(mutation, input)).toMatchObject({ code: "NOT_FOUND" });
    expect(await officer.mutate("appointCredentialsOfficer", { participationId })).toMatchObject({
      code: "NOT_ENTITLED",
    });
  });

  it("are appointed by the secretariat, which cannot decide on credentials itself", async () => {
    const observer = await conference.as("observer-plenary");
    const participationId = await participationOf(observer);
    for (const person of [observer, secretariat, roundTable.heads.get("head-zm")!])
      expect(await decide(person, "zm", "PROVISIONAL")).toMatchObject({ code: "NOT_ENTITLED" });
    const appointTwice = async () => {
      for (const _ of [1, 2])
        expect(
          await secretariat.mutate(
            "appointCredentialsOfficer",
            { participationId },
            "participation { isCredentialsOfficer }",
          ),
        ).toMatchObject({ participation: { isCredentialsOfficer: true } });
    };
    // The second call changes nothing, so there is one event.
    const selection = "... on CredentialsOfficerAppointedEvent { participation { displayName } }";
    expect(await eventsDuring(roundTable, appointTwice, selection)).toEqual([
      { __typename: "CredentialsOfficerAppointedEvent", participation: { displayName: "Observer plenary" } },
    ]);
    expect(await decide(observer, "zm", "ACCEPTED")).toMatchObject({ __typename: "DecideCredentialsSuccess" });
  });

  it("can be named in the conference file, are then admitted to no round table, and are listed by the admin command", async () => {
    const query = "query Q($id: ID!) { roundTable(id: $id) { id } }";
    const { data } = await officer.send(query, { id: roundTable.id });
    expect(data.roundTable).toBeNull();
    const environment = { NODE_ENV: "test", DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir };
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [fileURLToPath(new URL("../../dist/src/cli/run.js", import.meta.url)), "admin", "list", "--conference", "9"],
      { env: { PATH: process.env["PATH"], ...environment } },
    );
    expect(stdout).toMatch(new RegExp(`^${await participationOf(officer)} +Officer +Credentials officer$`, "m"));
  });

  it("cannot decide on their own delegation", async () => {
    const senegal = await conference.as("head-sn");
    await secretariat.mutate("appointCredentialsOfficer", { participationId: await participationOf(senegal) });
    expect(await decide(senegal, "sn", "PROVISIONAL")).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await decide(senegal, "us", "PROVISIONAL")).toMatchObject({ __typename: "DecideCredentialsSuccess" });
  });

  it("cannot decide anything after their dismissal, even if both happen at the same moment", async () => {
    const former = await conference.as("rapporteur-africa");
    const participationId = await participationOf(former);
    await secretariat.mutate("appointCredentialsOfficer", { participationId });
    const [dismissed, decided] = await Promise.all([
      secretariat.mutate("dismissCredentialsOfficer", { participationId }),
      decide(former, "ci", "PROVISIONAL"),
    ]);
    expect(dismissed.__typename).toBe("DismissCredentialsOfficerSuccess");
    expect(["DecideCredentialsSuccess", "NotEntitled"]).toContain(decided.__typename);
    expect(await decide(former, "ci", "REJECTED")).toMatchObject({ code: "NOT_ENTITLED" });
  });
});

describe("a decision on credentials", () => {
  it("can be revised, but not to PENDING and not without a reason, and every decision is kept", async () => {
    await decide(officer, "gh", "PROVISIONAL");
    expect(await decide(officer, "gh", "ACCEPTED")).toMatchObject({ delegation: { credentials: "ACCEPTED" } });
    expect(await decide(officer, "gh", "REJECTED", { reason: "  " })).toMatchObject({ code: "INVALID_INPUT" });
    expect(await decide(officer, "gh", "REJECTED", { reason: "Forged." })).toMatchObject({
      delegation: {
        credentials: "REJECTED",
        mayVote: false,
        credentialDecisions: [
          { before: "ACCEPTED", decision: "PROVISIONAL" },
          { before: "PROVISIONAL", decision: "ACCEPTED" },
          { before: "ACCEPTED", decision: "REJECTED", reason: "Forged.", decidedBy: { displayName: "Officer" } },
        ],
      },
    });
    expect(await decide(officer, "gh", "ACCEPTED")).toMatchObject({ code: "INVALID_STATE" });
    const pending = `mutation { decideCredentials(input: { delegationId: "${idOf("gh")}", decision: PENDING, reason: "x" }) { __typename } }`;
    expect(await officer.send(pending)).toMatchObject({
      errors: [{ extensions: { code: "GRAPHQL_VALIDATION_FAILED" } }],
    });
    await expect(
      server.sql("UPDATE credential_decision SET reason = 'x' WHERE delegation_id = $1", [idOf("gh")]),
    ).rejects.toMatchObject({ code: "23000" });
  });

  it("is recorded once if it is sent twice, and rejected if the credentials have changed in the meantime", async () => {
    for (const _ of [1, 2])
      expect(await decide(officer, "ug", "PROVISIONAL", { expectedCredentials: "ACCEPTED" })).toMatchObject({
        delegation: {
          credentials: "PROVISIONAL",
          mayVote: true,
          credentialDecisions: [{ decision: "PROVISIONAL" }],
        },
      });
    expect(await decide(officer, "ug", "REJECTED", { expectedCredentials: "ACCEPTED" })).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("PROVISIONAL"),
    });
    const rows = await server.sql("SELECT number FROM credential_decision WHERE delegation_id = $1", [idOf("ug")]);
    expect(rows).toEqual([{ number: 1 }]);
  });

  it("is recorded for only one of two officers who decide at the same moment", async () => {
    const second = await conference.as("rapporteur-plenary");
    await secretariat.mutate("appointCredentialsOfficer", { participationId: await participationOf(second) });
    const expected = { expectedCredentials: "ACCEPTED" };
    const results = await Promise.all([
      decide(officer, "tz", "PROVISIONAL", expected),
      decide(second, "tz", "REJECTED", expected),
    ]);
    expect(results.map((one) => one.code ?? "decided").sort()).toEqual(["INVALID_STATE", "decided"]);
  });

  it("accepts credentials only of a delegation that has a head", async () => {
    await decide(officer, "rw", "PROVISIONAL");
    await secretariat.mutate("withdrawDelegate", { delegateId: delegateOf("rw", "head") });
    expect(await decide(officer, "rw", "ACCEPTED")).toMatchObject({ code: "HEAD_MISSING" });
    const alternate = { delegateId: delegateOf("rw", "alternate"), function: "HEAD" };
    await secretariat.mutate("changeDelegateFunction", alternate);
    expect(await decide(officer, "rw", "ACCEPTED")).toMatchObject({ delegation: { credentials: "ACCEPTED" } });
  });

  it("takes effect with the next ballot, which lists exactly the delegations that may vote", async () => {
    const vote = (ref: string, ballotId: string) =>
      roundTable.heads.get(ref)!.execute("CastVote", { ballotId, choice: "FOR" });
    for (const country of ["gh", "tz", "ug", "sn", "ci"]) await decide(officer, country, "ACCEPTED");
    const first = await openBallotOnNewText();
    await decide(officer, "ng", "REJECTED");
    await secretariat.mutate("suspendVotingRights", { delegationId: idOf("ke"), reason: "Contributions unpaid." });
    for (const ref of ["head-ng", "head-ke"])
      expect(await vote(ref, first)).toMatchObject({ __typename: "CastVoteSuccess" });
    await roundTable.chair.execute("CloseBallot", { ballotId: first });

    const second = await openBallotOnNewText();
    for (const ref of ["head-ng", "head-ke"]) expect(await vote(ref, second)).toMatchObject({ code: "NOT_ENTITLED" });
    const { data } = await roundTable.chair.send(
      "query Q($table: ID!, $ballot: ID!) { roundTable(id: $table) { seats { delegation { id mayVote } } } ballot(id: $ballot) { eligibleDelegations { delegation { id } } } }",
      { table: roundTable.id, ballot: second },
    );
    const mayVote = data.roundTable.seats.filter(({ delegation }: any) => delegation.mayVote);
    const ids = (entries: any[]): string[] => entries.map(({ delegation }) => delegation.id).sort();
    expect(ids(data.ballot.eligibleDelegations)).toEqual(ids(mayVote));
    expect(ids(mayVote)).not.toContain(idOf("ng"));
    expect(ids(mayVote)).not.toContain(idOf("ke"));
    await roundTable.chair.execute("CloseBallot", { ballotId: second });
  });
});

describe("the suspension of voting rights", () => {
  const REASONS = "credentialDecisions { reason } votingRightRecords { isSuspension reason }";

  it("keeps the seat and the quorum base, can be lifted by the secretariat, and shows its reasons only to those concerned", async () => {
    const suspended = await secretariat.mutate("suspendVotingRights", { delegationId: idOf("zm"), reason: "Unpaid." });
    expect(suspended).toMatchObject({ __typename: "SuspendVotingRightsSuccess" });
    const { data } = await roundTable.chair.send(
      "query Q($id: ID!) { roundTable(id: $id) { quorum { baseCount } seats { isPresent delegation { id votingSuspended mayVote } } } }",
      { id: roundTable.id },
    );
    expect(data.roundTable.quorum.baseCount).toBe(9);
    expect(data.roundTable.seats.find((one: any) => one.delegation.id === idOf("zm"))).toMatchObject({
      isPresent: true,
      delegation: { votingSuspended: true, mayVote: false },
    });

    const restore = { delegationId: idOf("zm"), reason: "Paid." };
    expect(await officer.mutate("restoreVotingRights", restore)).toMatchObject({ reason: "SECRETARIAT_ONLY" });
    const votingRightRecords = [
      { isSuspension: true, reason: "Unpaid." },
      { isSuspension: false, reason: "Paid." },
    ];
    const restoreTwice = async () => {
      for (const _ of [1, 2])
        expect(
          await secretariat.mutate("restoreVotingRights", restore, `delegation { mayVote ${REASONS} }`),
        ).toMatchObject({ delegation: { mayVote: true, votingRightRecords } });
    };
    const selection = "... on VotingRightsRestoredEvent { delegation { mayVote } }";
    expect(await eventsDuring(roundTable, restoreTwice, selection)).toEqual([
      { __typename: "VotingRightsRestoredEvent", delegation: { mayVote: true } },
      { __typename: "QuorumReachedEvent" },
    ]);

    const read = async (client: Client): Promise<any> => {
      const query = `query D($id: ID!) { conference(id: $id) { delegations { id credentials mayVote ${REASONS} } } }`;
      const result = await client.send(query, { id: conference.id });
      return result.data.conference.delegations.find((one: any) => one.id === idOf("zm"));
    };
    const own = [roundTable.heads.get("head-zm")!, await conference.as("alternate-zm")];
    for (const client of [secretariat, officer, ...own])
      expect(await read(client)).toMatchObject({
        mayVote: true,
        credentialDecisions: expect.any(Array),
        votingRightRecords,
      });
    for (const client of [roundTable.chair, roundTable.heads.get("head-ke")!, await conference.as("observer-africa")])
      expect(await read(client)).toEqual({
        id: idOf("zm"),
        credentials: "ACCEPTED",
        mayVote: true,
        credentialDecisions: null,
        votingRightRecords: null,
      });
  });

  it.each(["africa", "plenary"])("waits for the lock of the round table %s", async (table) => {
    const rights = { delegationId: idOf("ci"), reason: "At once." };
    let isDone = false;
    let suspension: Promise<void>;
    await withRoundTableLocked(server, conference.roundTableIds.get(table)!, async (mutationWaits) => {
      suspension = secretariat.mutate("suspendVotingRights", rights).then(() => void (isDone = true));
      await mutationWaits();
      expect(isDone).toBe(false);
    });
    await suspension!;
    const restored = await secretariat.mutate("restoreVotingRights", rights, `delegation { ${REASONS} }`);
    expect(restored.delegation.votingRightRecords.at(-2)).toMatchObject({ isSuspension: true });
  });

  it("is rejected at once if the caller may not decide it, and locks nothing else while it waits for a round table", async () => {
    const input = { delegationId: idOf("ca"), reason: "Because." };
    let waiting: Promise<any>;
    await withRoundTableLocked(server, conference.roundTableIds.get("americas")!, async (mutationWaits) => {
      const delegate = roundTable.heads.get("head-ke")!;
      expect(await decide(delegate, "ca", "REJECTED")).toMatchObject({ code: "NOT_ENTITLED" });
      for (const mutation of ["suspendVotingRights", "restoreVotingRights"])
        expect(await delegate.mutate(mutation, input)).toMatchObject({ code: "NOT_ENTITLED" });
      expect(
        await delegate.mutate("addDelegate", { delegationId: idOf("ca"), name: "N", function: "ADVISER" }),
      ).toMatchObject({ code: "NOT_ENTITLED" });
      waiting = secretariat.mutate("suspendVotingRights", input);
      await mutationWaits();
      const participationId = await participationOf(secretariat);
      await server.sql("SELECT FROM participation WHERE id = $1 FOR UPDATE NOWAIT", [participationId]);
    });
    expect(await waiting!).toMatchObject({ __typename: "SuspendVotingRightsSuccess" });
  });
});
