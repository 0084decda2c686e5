import { expect, it } from "@jest/globals";
import { download, downloadRows } from "../support/files.js";
import { invitationOf, newSecret, startRoundTable, visitor } from "../support/joining.js";
import { keepAccess } from "../support/keep-access.js";
import { followRoundTable } from "../support/open-round-table.js";
import { recountAfter } from "../support/recount.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { openMeeting, split } from "../support/split.js";
import { change, outcomeOf, read, seatsAt } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

it("one mutation leads to a live vote of people who have joined, and to conclusions that nobody has arranged", async () => {
  const table = await startRoundTable(server, { workingLanguages: ["EN", "FR", "AR"], agenda: ["Ports", "Owners"] });
  const { chair, conferenceId, roundTableId } = table;
  const fields = "kind state presidingOfficer { displayName isSecretariat } agendaItems { title }";
  expect(await read(chair, "roundTable", roundTableId, fields)).toEqual({
    kind: "PLENARY",
    state: "SCHEDULED",
    presidingOfficer: { displayName: "Chair", isSecretariat: true },
    agendaItems: [{ title: "Ports" }, { title: "Owners" }],
  });
  const heads = await table.join("ZM", "KE", "SN");
  const watch = await followRoundTable(heads[0]!, roundTableId);
  const ballotId = await table.openBallot(); // although the text is not translated
  for (const [index, head] of heads.entries())
    await change(head, "castVote", { ballotId, choice: index === 2 ? "AGAINST" : "FOR" });
  expect(await downloadRows(chair, "conclusions", conferenceId)).toBeNull();
  await table.decide(ballotId);
  await watch.until(7);
  expect(watch.messages.map(({ data }) => data.roundTableEvents.__typename)).toContain("VoteCastEvent");

  for (const client of [chair, heads[1]!]) {
    expect(await downloadRows(client, "conclusions", conferenceId, "fr")).toMatchObject([
      { number: "1", title: "Ports", text: "Urges members to check cars at ports.", published_at: "" },
    ]);
    const { files, conclusionsDocument } = await read(
      client,
      "conference",
      conferenceId,
      "files { kind path } conclusionsDocument { version }",
    );
    expect(conclusionsDocument).toBeNull();
    const docx = files.find(({ kind, path }: any) => kind === "CONCLUSIONS" && path.endsWith("docx"));
    expect((await download(client, docx.path)).status).toBe(200);
  }
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  expect(await recountAfter(server, conferenceId)).toMatchObject({ ballots: 1, findings: [] });
});

it("provisional conclusions are only for people at the only round table", async () => {
  const table = await startRoundTable(server);
  const { chair, conferenceId } = table;
  const [zambia, kenya] = await table.join("ZM", "KE");
  const ballotId = await table.openBallot();
  await change(zambia!, "castVote", { ballotId, choice: "FOR" });
  await table.decide(ballotId);
  const titlesFor = async (client = chair) =>
    (await read(client, "conference", conferenceId, "provisionalConclusions { items { title } }"))
      .provisionalConclusions;
  expect(await titlesFor(kenya)).toEqual({ items: [{ title: "Ports" }] });

  const { seats } = await read(chair, "roundTable", table.roundTableId, "seats { delegation { delegates { id } } }");
  await keepAccess(server, kenya);
  await change(chair, "withdrawDelegate", { delegateId: seats[0].delegation.delegates[0].id });
  expect(await titlesFor(kenya)).toBeNull();
  expect(await downloadRows(kenya!, "conclusions", conferenceId)).toBeNull();

  await change(chair, "createRoundTable", { conferenceId, title: "Panel" });
  expect(await titlesFor()).toBeNull();
});

it("a round table that decides by consensus adopts a text to which nobody objects", async () => {
  const table = await startRoundTable(server, { decisionMethod: "CONSENSUS" });
  await table.join("ZM", "KE");
  const ballotId = await table.openBallot();
  await table.decide(ballotId);
  expect(await read(table.chair, "ballot", ballotId, "mode decision { outcome }")).toEqual({
    mode: "CONSENSUS",
    decision: { outcome: "ADOPTED" },
  });
});

it("with a list of countries, these have their seats and only these can ask", async () => {
  const { chair, roundTableId, phone, code } = await startRoundTable(server, { countryCodes: ["zm", "KE"] });
  expect(await seatsAt(chair, roundTableId)).toEqual(["KE", "ZM"]);
  expect((await invitationOf(phone, code)).countries).toEqual([
    { code: "KE", name: "Kenya" },
    { code: "ZM", name: "Zambia" },
  ]);
  expect(await outcomeOf(phone, "askToJoin", { code, countryCode: "FR", name: "Ada" })).toBe(
    "VALUE_UNKNOWN countryCode",
  );
});

it("its set-up is a valid conference file, and its access code signs the chair in again", async () => {
  const table = await startRoundTable(server, { decisionMethod: "CONSENSUS" });
  await table.join("ZM");
  const { setUpFile } = await read(
    await server.signIn(table.accessCode),
    "conference",
    table.conferenceId,
    "setUpFile",
  );
  const input = { file: setUpFile, asPracticeCopy: true, dryRun: true };
  expect(await outcomeOf(await server.administrator(), "importConference", input)).toBe("OK");
});

it("a retry returns the first round table with a new sign-in", async () => {
  const administrator = await server.administrator();
  const input = { title: "Retried", idempotencyKey: "start-1" };
  const start = () => change(administrator, "startRoundTable", input, "accessToken accessCode roundTable { id }");
  const [first, second] = [await start(), await start()];
  expect(second).toMatchObject({ roundTable: first.roundTable, accessCode: null });
  expect(await read(server.client(second.accessToken), "roundTable", first.roundTable.id, "title")).toEqual({
    title: "Retried",
  });
});

it("names what is wrong with the input, and refuses everybody but administrators", async () => {
  const administrator = await server.administrator();
  for (const [input, outcome] of [
    [{ title: " " }, "VALUE_MISSING title"],
    [{ agenda: ["One", "Two\nlines"] }, "VALUE_INVALID agenda.1"],
    [{ agenda: Array(101).fill("Item") }, "VALUE_OUT_OF_RANGE agenda"],
    [{ countryCodes: ["ZM", "Zambia"] }, "VALUE_UNKNOWN countryCodes.1"],
    [{ countryCodes: ["ZM", "zm"] }, "VALUE_REPEATED countryCodes"],
    [{ countryCodes: [] }, "VALUE_OUT_OF_RANGE countryCodes"],
    [{ chairName: "" }, "VALUE_MISSING chairName"],
    [{ timeZone: "Nairobi" }, "VALUE_INVALID timeZone"],
  ] as const)
    expect(await outcomeOf(administrator, "startRoundTable", { title: "Cars", ...input })).toBe(outcome);
  const { chair } = await startRoundTable(server);
  expect(await outcomeOf(chair, "startRoundTable", { title: "Another" })).toBe("ADMINISTRATOR_ONLY");
});

const startedWith = async (secret: string): Promise<unknown[]> =>
  (await server.client().send(`{ startedMeetings(secret: "${secret}") { title mayStartAnother } }`)).data
    .startedMeetings;

it("the starter's secret signs in as the chair until it is forgotten, and starts nothing on an ordinary server", async () => {
  const starterSecret = newSecret();
  const { chair, conferenceId } = await startRoundTable(server, { starterSecret, chairName: "Ada" });
  const other = await startRoundTable(server);
  const nameAfter = async (accessCode: string, startedConferenceId?: string): Promise<string | undefined> =>
    (await visitor(server).mutate("signIn", { accessCode, startedConferenceId }, "viewer { displayName }")).viewer
      ?.displayName;
  expect(await startedWith(starterSecret)).toEqual([{ title: "Stolen cars", mayStartAnother: false }]);
  expect(await nameAfter(starterSecret, conferenceId)).toBe("Ada");
  expect(await nameAfter(starterSecret, other.conferenceId)).toBeUndefined();
  expect(await nameAfter(newSecret(), conferenceId)).toBeUndefined();
  expect(await outcomeOf(chair, "startRoundTable", { title: "Next", starterSecret })).toBe("ADMINISTRATOR_ONLY");
  expect(await mutateTwice(chair, "removeStarterSecret", { starterSecret }, "meetingCount")).toMatchObject({
    meetingCount: 1,
  });
  expect([await startedWith(starterSecret), await nameAfter(starterSecret, conferenceId)]).toEqual([[], undefined]);
});

it("an administrator who goes on with a meeting is remembered too, until the chair's code is replaced", async () => {
  const { chair, conferenceId } = await startRoundTable(server);
  const [administrator, starterSecret] = [await server.administrator(), newSecret()];
  for (const [mutation, input] of [
    ["startRoundTable", { title: "Next" }],
    ["continueAsSecretariat", { conferenceId }],
  ] as const)
    expect(await outcomeOf(administrator, mutation, { ...input, starterSecret: "short" })).toBe(
      "VALUE_INVALID starterSecret",
    );
  await change(administrator, "continueAsSecretariat", { conferenceId, starterSecret });
  expect(await startedWith(starterSecret)).toHaveLength(1);
  const { myParticipation } = await read(chair, "conference", conferenceId, "myParticipation { id }");
  await change(chair, "reissueAccessCode", { participationId: myParticipation.id });
  expect(await startedWith(starterSecret)).toEqual([]);
});

it("one correction renames the conference, its round table and the item that is named after it, also in the regions", async () => {
  const { chair, conferenceId, agendaItemId } = await openMeeting(server, "KE", { title: "Stolen cras" });
  await split(chair, agendaItemId);
  const titles = async (): Promise<string> =>
    JSON.stringify(await read(chair, "conference", conferenceId, "title roundTables { title agendaItems { title } }"));
  await change(chair, "changeConference", { conferenceId, title: "Stolen cars" });
  expect((await titles()).match(/Stolen \w+/g)).toEqual(Array(4).fill("Stolen cars"));
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});
