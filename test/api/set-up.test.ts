import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { importConference, seriesCode } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let administrator: Client;
beforeAll(async () => void (administrator = await server.administrator()));

let count = 0;

/** A commission of five members, of which Serbia has no head. Its credentials are pending. */
function commission(change: (file: any) => void = () => undefined): any {
  const example = JSON.parse(readFileSync(new URL("../../data/example-conference.json", import.meta.url), "utf8"));
  const texts = [{ title: "Gauges", texts: { en: "Reads the gauges." }, proposedBy: "at" }];
  const agenda = [{ title: "Gauges", kind: "DECISION", recommendations: texts }];
  const file = {
    format: example.format,
    series: { code: seriesCode(`SET${(count += 1)}`), title: "River Commission" },
    conference: { ...example.conference, number: 2, workingLanguages: ["en"], organisation: {} },
    regions: [],
    delegations: ["at", "de", "hu", "sk", "rs"].map((ref) => ({
      ref,
      country: ref.toUpperCase(),
      delegates: [{ ref, name: `Delegate ${ref}`, function: ref === "rs" ? "DELEGATE" : "HEAD" }],
    })),
    staff: [
      { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
      { ref: "officer", name: "Officer", roles: [{ role: "CREDENTIALS_OFFICER" }] },
    ],
    roundTables: [{ ref: "plen", code: "PLEN", kind: "PLENARY", title: "Plenary", seats: "ALL", agenda }],
    state: "IN_SESSION",
  };
  change(file);
  return file;
}

async function create(change?: (file: any) => void) {
  const { id, codes } = await importConference(server, commission(change));
  const as = (ref: string): Promise<Client> => server.signIn(codes.get(ref)!);
  const secretariat = await as("secretariat");
  const read = async (fields: string): Promise<any> =>
    (await secretariat.send(`query ($id: ID!) { conference(id: $id) { ${fields} } }`, { id })).data.conference;
  const { delegations } = await read("delegations { id country { code } }");
  const idsOf = (...countries: string[]): string[] =>
    countries.map((code) => delegations.find((one: any) => one.country.code === code).id);
  return { id, as, secretariat, read, idsOf };
}

/** Holds a vote with three delegations present, in which Austria votes. Returns how many delegations could vote. */
async function holdVote({ id, as, secretariat, read, idsOf }: Awaited<ReturnType<typeof create>>): Promise<number> {
  const [plenary] = (await read("roundTables { id agendaItems { id recommendations { id } } }")).roundTables;
  const [item] = plenary.agendaItems;
  const entries = idsOf("AT", "DE", "HU").map((delegationId) => ({ delegationId, isPresent: true }));
  await secretariat.mutate("callAttendance", { roundTableId: plenary.id, entries });
  await secretariat.mutate("openRoundTable", { roundTableId: plenary.id });
  await secretariat.mutate("takeUpAgendaItem", { agendaItemId: item.id });
  const input = { recommendationId: item.recommendations[0].id };
  const { ballot } = await secretariat.mutate("openBallot", input, "ballot { id turnout { eligible } }");
  const vote = await (await as("at")).mutate("castVote", { ballotId: ballot.id, choice: "FOR" });
  expect(vote.__typename).toBe("CastVoteSuccess");
  await secretariat.mutate("closeBallot", { ballotId: ballot.id });
  expect(await recountAfter(server, id)).toMatchObject({ ballots: 1, findings: [] });
  expect(await verifiedTrail(server, id)).toMatchObject({ findings: [] });
  return ballot.turnout.eligible;
}

const accept = (client: Client, delegationIds: readonly string[]): Promise<any> =>
  client.mutate("acceptCredentials", { delegationIds, reason: "In order." }, "delegations { id mayVote }");

describe("accepting many credentials", () => {
  it("records one decision and one event for each delegation, also if it is sent twice at once", async () => {
    const conference = await create();
    const ids = conference.idsOf("HU", "AT", "DE");
    for (const result of await Promise.all([1, 2].map(() => accept(conference.secretariat, ids))))
      expect(result.delegations).toEqual(ids.map((id) => ({ id, mayVote: true })));
    const fields = "delegations { credentialDecisions { before decision reason decidedBy { displayName } } }";
    const decidedBy = { displayName: "Secretariat" };
    const decision = { before: "PENDING", decision: "ACCEPTED", reason: "In order.", decidedBy };
    const { delegations } = await conference.read(fields);
    expect(delegations.map((one: any) => one.credentialDecisions)).toEqual([
      [decision],
      [decision],
      [decision],
      [],
      [],
    ]);
    const events = "SELECT FROM live_event WHERE topic_id = $1 AND kind = 'CREDENTIALS_DECIDED'";
    expect(await server.sql(events, [conference.id])).toHaveLength(3);
    expect(await holdVote(conference)).toBe(3);
  });

  it("changes nothing if one delegation cannot be accepted, or if the sender may not do it", async () => {
    const { as, secretariat, read, idsOf } = await create();
    const [officer, austria] = await Promise.all([as("officer"), as("at")]);
    const doubt = { delegationId: idsOf("SK")[0], decision: "PROVISIONAL", reason: "No seal." };
    await officer.mutate("decideCredentials", doubt);
    expect(await accept(secretariat, idsOf("DE", "RS"))).toMatchObject({ code: "HEAD_MISSING" });
    expect(await accept(secretariat, idsOf("DE", "SK"))).toMatchObject({ reason: "CREDENTIALS_CHANGED" });
    expect(await accept(secretariat, idsOf("DE", "DE"))).toMatchObject({ reason: "VALUE_REPEATED" });
    expect(await accept(secretariat, [])).toMatchObject({ code: "NOT_FOUND" });
    expect(await accept(austria, idsOf("DE"))).toMatchObject({ code: "NOT_ENTITLED" });
    for (const outsider of [administrator, (await create()).secretariat])
      expect(await accept(outsider, idsOf("DE"))).toMatchObject({ code: "NOT_FOUND" });
    await secretariat.mutate("appointCredentialsOfficer", { participationId: await participationOf(austria) });
    expect(await accept(austria, idsOf("DE", "AT"))).toMatchObject({ reason: "OWN_CREDENTIALS" });
    const { delegations } = await read("delegations { credentials }");
    expect(delegations.filter((one: any) => one.credentials === "ACCEPTED")).toEqual([]);
    expect(await accept(officer, idsOf("DE", "AT"))).toMatchObject({ __typename: "AcceptCredentialsSuccess" });
  });
});

const preview = (file: object): Promise<any> =>
  administrator.mutate(
    "importConference",
    { file: JSON.stringify(file), dryRun: true },
    "preview { warningDetails { kind path subjects } }",
  );

describe("a conference without credentials", () => {
  it("lets every member vote from the start, and takes no decision on credentials", async () => {
    const conference = await create((file) => (file.conference.requiresCredentials = false));
    const rejection = { delegationId: conference.idsOf("DE")[0], decision: "REJECTED", reason: "Forged." };
    const officer = await conference.as("officer");
    expect(await officer.mutate("decideCredentials", rejection)).toMatchObject({ reason: "CREDENTIALS_STATE" });
    expect(await conference.read("requiresCredentials")).toEqual({ requiresCredentials: false });
    expect(await holdVote(conference)).toBe(5);
  });

  it("gets no warning about pending credentials", async () => {
    const file = commission((one) => (one.conference.requiresCredentials = false));
    expect((await preview(file)).preview.warningDetails).toMatchObject([{ kind: "NO_FACILITATOR" }]);
  });

  it("is refused if its file rejects a delegation", async () => {
    const file = commission((one) => (one.conference.requiresCredentials = false));
    file.delegations[1].credentials = "REJECTED";
    expect(await preview(file)).toMatchObject({ code: "CONFERENCE_FILE_REJECTED" });
  });
});

it("tells only the secretariat how many delegates cannot sign in", async () => {
  const { id, as, secretariat, read } = await create();
  const [austria, germany] = await Promise.all([as("at"), as("de")]);
  await secretariat.mutate("revokeAccessCodes", { participationId: await participationOf(germany) });
  const fields = "delegateWithoutAccessCount delegateWithoutCodeCount";
  expect(await read(fields)).toEqual({ delegateWithoutAccessCount: 1, delegateWithoutCodeCount: 1 });
  const { data } = await austria.send(`{ conference(id: "${id}") { ${fields} } }`);
  expect(data.conference).toEqual({ delegateWithoutAccessCount: null, delegateWithoutCodeCount: null });
});

describe("the title of a series", () => {
  it("follows the latest edition, after a warning, while each edition keeps its own", async () => {
    const code = seriesCode("RENAME");
    const edition = (number: number, title: string) => (file: any) => {
      file.series = { code, title };
      file.conference.number = number;
    };
    const second = await create(edition(2, "River Commission"));
    const titles = "seriesTitle series { title }";
    expect((await preview(commission(edition(3, "Danube Commission")))).preview.warningDetails).toEqual([
      { kind: "NO_FACILITATOR", path: "/roundTables/0", subjects: ["Plenary"] },
      { kind: "CREDENTIALS_PENDING", path: "/delegations", subjects: ["at", "de", "hu", "sk", "rs"] },
      { kind: "SERIES_RENAMED", path: "/series/title", subjects: ["River Commission", "Danube Commission"] },
    ]);
    expect((await second.read(titles)).series.title).toBe("River Commission");
    const third = await create(edition(3, "Danube Commission"));
    const first = await create(edition(1, "Boatmen’s Meeting"));
    const series = { title: "Danube Commission" };
    expect(await Promise.all([first, second, third].map((one) => one.read(titles)))).toEqual(
      ["Boatmen’s Meeting", "River Commission", "Danube Commission"].map((seriesTitle) => ({ seriesTitle, series })),
    );
  });
});

describe("the administrator who created a conference", () => {
  const enter = (client: Client, conferenceId: string): Promise<any> =>
    client.mutate("continueAsSecretariat", { conferenceId }, "accessCode");
  const SUMMARIES =
    "{ conferenceSummaries(first: 100) { nodes { conferenceId startsOn mayContinueAsSecretariat isQuickMeeting } } }";
  const summaryOf = async (id: string): Promise<any> =>
    (await administrator.send(SUMMARIES)).data.conferenceSummaries.nodes.find((one: any) => one.conferenceId === id);
  // The server is shared, and the list begins with the latest conference.
  const late = (file: any): void =>
    void Object.assign(file.conference, { startsOn: "2999-01-01", endsOn: "2999-01-02" });

  it("goes on as its secretariat, on the record, until the secretariat replaces its code", async () => {
    const { id, secretariat } = await create(late);
    expect(await summaryOf(id)).toEqual({
      conferenceId: id,
      startsOn: "2999-01-01",
      mayContinueAsSecretariat: true,
      isQuickMeeting: false,
    });
    const { accessCode } = await enter(administrator, id);
    const creator = await server.signIn(accessCode as string);
    const participationId = await participationOf(secretariat);
    expect(await participationOf(creator)).toBe(participationId);
    const signIn = (code: string): Promise<any> => administrator.mutate("signIn", { accessCode: code });
    expect(await signIn(accessCode as string)).toMatchObject({ code: "ACCESS_CODE_REJECTED" });
    const unused = await enter(administrator, id);
    const events = "SELECT FROM live_event WHERE topic_id = $1 AND kind = 'CONTINUED_AS_SECRETARIAT'";
    expect(await server.sql(events, [id])).toHaveLength(2);

    await secretariat.mutate("reissueAccessCode", { participationId });
    expect((await creator.send("{ viewer { id } }")).data?.viewer).toBeUndefined();
    expect(await signIn(unused.accessCode as string)).toMatchObject({ code: "ACCESS_CODE_REJECTED" });
    expect(await enter(administrator, id)).toMatchObject({ code: "NOT_FOUND" });
    expect(await summaryOf(id)).toMatchObject({ mayContinueAsSecretariat: false });
    expect(await verifiedTrail(server, id)).toMatchObject({ findings: [] });
  });

  it("is the only one who can, and participants see no list of conferences", async () => {
    const { id, as, secretariat } = await create(late);
    // The secretariat has then issued a code for a member of the secretariat, as the import did.
    await secretariat.mutate("issueAccessCode", { participationId: await participationOf(secretariat) });
    for (const person of [secretariat, await as("at")]) {
      expect(await enter(person, id)).toMatchObject({ code: "NOT_FOUND" });
      expect((await person.send(SUMMARIES)).data).toEqual({ conferenceSummaries: null });
    }
    // As if another administrator had imported it.
    await server.sql(
      `WITH other AS (INSERT INTO account (id, display_name, is_admin) VALUES (gen_random_uuid(), 'Other', true) RETURNING id)
       UPDATE access_code SET created_by = (SELECT id FROM other) WHERE account_id IN (SELECT id FROM account WHERE conference_id = $1)`,
      [id],
    );
    expect(await enter(administrator, id)).toMatchObject({ code: "NOT_FOUND" });
    expect(await summaryOf(id)).toMatchObject({ mayContinueAsSecretariat: false });
  });
});
