import { expect, it } from "@jest/globals";
import { participationOf } from "../support/delegations.js";
import { downloadRows } from "../support/files.js";
import { joiningAt, ownRequest, startRoundTable } from "../support/joining.js";
import { followRoundTable } from "../support/open-round-table.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { columnsContaining } from "../support/sql.js";
import { buildStructure, change, outcomeOf, read, seatsAt, signInAs } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

const PEOPLE =
  "seats { isPresent delegation { country { code } delegates { function participation { displayName } } } }";
async function peopleAt({ chair, roundTableId }: { chair: any; roundTableId: string }): Promise<string[]> {
  const { seats } = await read(chair, "roundTable", roundTableId, PEOPLE);
  return seats.flatMap(({ isPresent, delegation }: any) =>
    delegation.delegates.map(
      (one: any) =>
        `${delegation.country.code} ${one.function} ${one.participation.displayName}${isPresent ? "" : " absent"}`,
    ),
  );
}
const signsIn = async (accessCode: string): Promise<boolean> =>
  (await server.client().execute("SignIn", { accessCode })).__typename === "SignInSuccess";

it("admission makes the first person of a country its head, checks the person in, and is in the audit trail", async () => {
  const table = await startRoundTable(server);
  const { phone, roundTableId, conferenceId } = table;
  const awa = await table.ask("SN", "Awa Exemple");
  expect(await ownRequest(phone, awa.secret)).toEqual({
    isAdmitted: false,
    number: expect.stringMatching(/^\d{4}$/),
    name: "Awa Exemple",
    country: { code: "SN" },
    roundTableId: null,
  });
  for (let attempt = 0; attempt < 2; attempt += 1)
    expect(await table.admit([awa], { checkInAt: roundTableId })).toEqual(["SN"]);
  expect(await ownRequest(phone, awa.secret)).toMatchObject({ isAdmitted: true, roundTableId });
  expect(await peopleAt(table)).toEqual(["SN HEAD Awa Exemple"]);
  expect(await table.waiting()).toEqual([]);
  // Again and again, as after a closed tab, and without a warning of codes that the person does not know.
  for (let tab = 0; tab < 2; tab += 1)
    expect(await phone.mutate("signIn", { accessCode: awa.secret }, "newAccessCodes { issuedAt }")).toMatchObject({
      newAccessCodes: [],
    });
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  const entries = await server.sql("SELECT e::text AS entry, kind FROM trail_entry e WHERE scope_id = $1", [
    conferenceId,
  ]);
  expect(entries.filter(({ kind }) => kind === "JOIN_REQUEST_ADMITTED")).toHaveLength(1);
  expect(JSON.stringify(entries)).not.toContain("Awa");
});

it("two requests for a country, or one for a country with people, are never admitted in bulk", async () => {
  const table = await startRoundTable(server);
  await table.join("KE");
  const all = [
    await table.ask("KE", "Juma"),
    await table.ask("ML", "One"),
    await table.ask("ML", "Two"),
    await table.ask("TG"),
  ];
  const [juma, one, two] = all;
  expect((await table.waiting()).map(({ obstacle }) => obstacle)).toEqual([
    "COUNTRY_HAS_PEOPLE",
    "SEVERAL_REQUESTS",
    "SEVERAL_REQUESTS",
    null,
  ]);
  expect(await table.admit(all)).toEqual(["TG"]);
  const outcome = (requests: any[], more?: object) =>
    outcomeOf(table.chair, "admitJoinRequests", table.input(requests, more));
  expect(await outcome([one])).toBe("FUNCTION_NEEDED");
  expect(await outcome([one, two], { function: "DELEGATE" })).toBe("VALUES_CONFLICT function");
  expect(await outcome([juma], { function: "HEAD" })).toBe("DELEGATION_HAS_HEAD");
  await table.admit([juma!], { function: "ADVISER", checkInAt: table.roundTableId });
  await table.admit([two!], { function: "HEAD" });
  expect(await table.waiting()).toMatchObject([{ name: "One", obstacle: "COUNTRY_HAS_PEOPLE" }]);
  expect(await peopleAt(table)).toEqual([
    "KE HEAD Person of KE",
    "KE ADVISER Juma",
    "ML HEAD Two absent",
    "TG HEAD Person of TG absent",
  ]);
});

it("admits only what the secretariat has seen: a changed request keeps waiting, and a repeated one stays the same", async () => {
  const table = await startRoundTable(server);
  const [first, other] = [await table.ask("NE", "Issa"), await table.ask("TD")];
  expect(await table.ask("NE", "Issa", first.secret)).toEqual(first);
  const changed = await table.ask("NG", "Issa", first.secret);
  expect(changed.number).toBe(first.number);
  expect(await table.admit([first, other])).toEqual(["TD"]);
  expect(await outcomeOf(table.chair, "admitJoinRequests", table.input([first]))).toBe("JOIN_REQUEST_GONE");
  await table.admit([changed]);
  const late = { code: table.code, countryCode: "FR", name: "Somebody else", secret: first.secret };
  expect((await change(table.phone, "askToJoin", late, "joinRequest { isAdmitted name }")).joinRequest).toEqual({
    isAdmitted: true,
    name: "Issa",
  });
  expect(await seatsAt(table.chair, table.roundTableId)).toEqual(["TD", "NG"]);
});

it("two admissions at once give a country one head", async () => {
  const table = await startRoundTable(server);
  const requests = [await table.ask("ML", "One"), await table.ask("ML", "Two")];
  const outcomes = await Promise.all(
    requests.map((one) => outcomeOf(table.chair, "admitJoinRequests", table.input([one], { function: "HEAD" }))),
  );
  expect(outcomes.toSorted()).toEqual(["DELEGATION_HAS_HEAD", "OK"]);
});

it("during a ballot a new country waits until the result is declared, and a second person does not", async () => {
  const table = await startRoundTable(server);
  await table.join("ZM", "KE");
  const ballotId = await table.openBallot();
  const [late, second] = [await table.ask("MW"), await table.ask("ZM", "Second")];
  const outcome = () => outcomeOf(table.chair, "admitJoinRequests", table.input([late], { function: "HEAD" }));
  expect((await table.waiting())[0].obstacle).toBe("BALLOT");
  expect(await outcome()).toBe("NEW_COUNTRY_WAITS");
  await table.admit([second], { function: "ALTERNATE", checkInAt: table.roundTableId });
  await change(await server.signIn(second.secret), "castVote", { ballotId, choice: "FOR" });
  await change(table.chair, "closeBallot", { ballotId });
  expect(await outcome()).toBe("NEW_COUNTRY_WAITS");
  await change(table.chair, "declareDecision", { ballotId });
  expect(await outcome()).toBe("OK");
});

it("undoing an admission ends the access, the seat and the subscription, and the same request can be admitted again", async () => {
  const table = await startRoundTable(server);
  const { chair, roundTableId, conferenceId } = table;
  await table.join("KE");
  const [awa, juma] = [await table.ask("SN", "Awa"), await table.ask("KE", "Juma")];
  await table.admit([awa], { checkInAt: roundTableId });
  await table.admit([juma], { function: "ALTERNATE", checkInAt: roundTableId });
  const phone = await server.signIn(awa.secret);
  const watch = await followRoundTable(phone, roundTableId);
  for (let attempt = 0; attempt < 2; attempt += 1) await change(chair, "undoJoinAdmissions", table.input([awa, juma]));
  await watch.ended;
  expect((await phone.send("{ viewer { id } }")).status).toBe(401);
  expect([await signsIn(awa.secret), await signsIn(juma.secret)]).toEqual([false, false]);
  expect(await peopleAt(table)).toEqual(["KE HEAD Person of KE"]);
  expect(await seatsAt(chair, roundTableId)).toEqual(["KE"]);
  expect(await ownRequest(table.phone, awa.secret)).toMatchObject({
    isAdmitted: false,
    number: awa.number,
    name: "Awa",
  });

  await table.admit([awa], { checkInAt: roundTableId });
  expect(await signsIn(awa.secret)).toBe(true);
  expect(await peopleAt(table)).toEqual(["KE HEAD Person of KE", "SN HEAD Awa"]);
  expect(
    await server.sql("SELECT FROM participation WHERE conference_id = $1 AND display_name = 'Awa'", [conferenceId]),
  ).toHaveLength(1);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});

it("a refusal after an undo leaves no name, and no delegation that came with the people", async () => {
  const table = await startRoundTable(server);
  const [head, adviser, anonymised] = [
    await table.ask("ML", "Rude head"),
    await table.ask("ML", "Rude adviser"),
    await table.ask("TG", "Rude third"),
  ];
  await table.admit([head], { function: "HEAD", checkInAt: table.roundTableId });
  await table.admit([adviser], { function: "ADVISER" });
  await table.admit([anonymised]);
  await change(table.chair, "anonymisePerson", {
    participationId: await participationOf(await server.signIn(anonymised.secret)),
  });
  const all = table.input([head, adviser, anonymised]);
  await change(table.chair, "undoJoinAdmissions", all);
  expect(await table.waiting()).toMatchObject([{ name: "Rude head" }, { name: "Rude adviser" }]);
  expect(await seatsAt(table.chair, table.roundTableId)).toEqual(["TG"]);
  expect(await mutateTwice(table.chair, "refuseJoinRequests", all)).not.toHaveProperty("code");
  expect(await columnsContaining(server, ["Rude "])).toEqual([]);
  expect((await verifiedTrail(server, table.conferenceId)).findings).toEqual([]);
});

it("with credentials, a new country's are pending, and a withdrawn one does not come back with its old ones", async () => {
  const input = { title: "Examined", requiresCredentials: true };
  const created = await change(await server.administrator(), "createConference", input, "accessCode conference { id }");
  const [secretariat, conferenceId] = [await server.signIn(created.accessCode), created.conference.id];
  await change(secretariat, "openJoining", { conferenceId, allowsNewCountries: true });
  const joining = await joiningAt(server, secretariat, conferenceId);
  const admitted = await change(
    secretariat,
    "admitJoinRequests",
    joining.input([await joining.ask("ZM")]),
    "joinRequests { delegation { id credentials } }",
  );
  const { id, credentials } = admitted.joinRequests[0].delegation;
  expect(credentials).toBe("PENDING");
  await change(secretariat, "acceptCredentials", { delegationIds: [id], reason: "In order" });
  await change(secretariat, "withdrawDelegation", { delegationId: id });
  expect(
    await outcomeOf(secretariat, "admitWithoutDevice", { conferenceId, countryCode: "ZM", name: "Stranger" }),
  ).toBe("COUNTRY_NOT_LISTED");
  const stranger = await joining.ask("ZM", "Stranger");
  expect(await outcomeOf(secretariat, "admitJoinRequests", joining.input([stranger]))).toBe("COUNTRY_NOT_LISTED");
});

it("a secret whose access has ended gives nothing, and cannot ask again", async () => {
  const table = await startRoundTable(server);
  const awa = await table.ask("SN");
  await table.admit([awa]);
  const { data } = await (await server.signIn(awa.secret)).send("{ viewer { participations { id } } }");
  await change(table.chair, "revokeAccessCodes", { participationId: data.viewer.participations[0].id });
  expect(await ownRequest(table.phone, awa.secret)).toBeNull();
  const again = { code: table.code, countryCode: "SN", name: "Awa", secret: awa.secret };
  expect(await outcomeOf(table.phone, "askToJoin", again)).toBe("VALUE_INVALID secret");
  await table.admit([awa]);
  expect(await signsIn(awa.secret)).toBe(false);
});

it("closing stops new requests, opening keeps the code, and a new code drops those who wait", async () => {
  const table = await startRoundTable(server);
  const { chair, conferenceId, phone, code } = table;
  const watch = await followRoundTable(chair, table.roundTableId);
  const [first, second] = [await table.ask("ZM"), await table.ask("KE")];
  const JOINING = "conference { joining { isOpen code path allowsNewCountries } }";
  const step = async (mutation: string, input = {}) =>
    (await change(chair, mutation, { conferenceId, ...input }, JOINING)).conference.joining;
  const ask = (withCode: string) => outcomeOf(phone, "askToJoin", { code: withCode, countryCode: "FR", name: "Ada" });

  expect(await step("closeJoining")).toEqual({ isOpen: false, code: null, path: null, allowsNewCountries: true });
  expect(await ask(code)).toBe("JOINING_CLOSED");
  await table.admit([first]);
  expect(await step("openJoining")).toMatchObject({ isOpen: true, code, allowsNewCountries: true });
  expect(await table.waiting()).toMatchObject([{ id: second.id }]);

  const replaced = await step("openJoining", { replacesCode: true, idempotencyKey: "new" });
  expect(await step("openJoining", { replacesCode: true, idempotencyKey: "new" })).toEqual(replaced);
  expect(await table.waiting()).toEqual([]);
  expect(await ownRequest(phone, second.secret)).toBeNull();
  expect(await signsIn(first.secret)).toBe(true);
  expect([await ask(code), await ask(replaced.path.split("/").at(-1))]).toEqual(["JOINING_CODE_UNKNOWN", "OK"]);

  await step("openJoining", { allowsNewCountries: false });
  expect(await table.waiting()).toMatchObject([{ obstacle: "NO_DELEGATION" }]);
  expect(await outcomeOf(chair, "admitJoinRequests", table.input(await table.waiting()))).toBe("COUNTRY_NOT_LISTED");
  await watch.until(5);
  expect(watch.messages.map(({ data }) => data.roundTableEvents.__typename)).toEqual(
    expect.arrayContaining(["JoiningClosedEvent", "JoiningOpenedEvent"]),
  );
});

it("in a full conference only the secretariat opens and admits, and nobody can claim an existing person", async () => {
  const { conference, conferenceId, secretariat, idOf, regions } = await buildStructure(server);
  const chair = await conference.as("facilitator-africa");
  expect(await read(chair, "conference", conferenceId, "joining { isOpen }")).toEqual({ joining: { isOpen: false } });
  expect(await outcomeOf(chair, "openJoining", { conferenceId })).toBe("SECRETARIAT_ONLY");
  await change(secretariat, "addDelegations", {
    conferenceId,
    delegations: [{ countryCode: "TG", regionId: regions.africa }],
  });
  await change(secretariat, "openJoining", { conferenceId });
  const joining = await joiningAt(server, secretariat, conferenceId);
  const DELEGATES = "delegates { function participation { id displayName } }";
  const [head] = (await read(secretariat, "delegation", idOf("zm"), DELEGATES)).delegates;
  const [namesake, togo] = [await joining.ask("ZM", head.participation.displayName), await joining.ask("TG")];

  expect(await read(chair, "conference", conferenceId, "joinRequests { name }")).toEqual({ joinRequests: null });
  expect([await read(chair, "node", togo.id, "id"), await read(secretariat, "node", togo.id, "id")]).toEqual([
    null,
    { id: togo.id },
  ]);
  for (const mutation of ["admitJoinRequests", "refuseJoinRequests", "undoJoinAdmissions"])
    expect(await outcomeOf(chair, mutation, joining.input([togo]))).toBe("SECRETARIAT_ONLY");
  const stranger = await startRoundTable(server);
  expect(await outcomeOf(stranger.chair, "admitJoinRequests", stranger.input([togo]))).toBe("JOIN_REQUEST_GONE");

  await joining.admit([namesake], { function: "ADVISER" });
  await joining.admit([togo]);
  const own = async (secret: string) =>
    (
      await (
        await server.signIn(secret)
      ).send("{ viewer { participations { id delegate { function delegation { credentials } } } } }")
    ).data.viewer.participations[0];
  expect((await own(namesake.secret)).id).not.toBe(head.participation.id);
  expect((await own(togo.secret)).delegate).toEqual({ function: "HEAD", delegation: { credentials: "PENDING" } });
  expect(await ownRequest(joining.phone, togo.secret)).toMatchObject({ isAdmitted: true, roundTableId: null });
  await signInAs(server, secretariat, head.participation.id);
});

it("a name stays text in the API and in spreadsheets", async () => {
  const table = await startRoundTable(server, { chairName: "@SUM(A1)" });
  const name = `=HYPERLINK("x") <b>'; DROP TABLE seat; --`;
  await table.admit([await table.ask("ZM", name)], { checkInAt: table.roundTableId });
  expect(await peopleAt(table)).toEqual([`ZM HEAD ${name}`]);
  await table.openBallot();
  const cells = async (kind: string): Promise<string[]> =>
    (await downloadRows(table.chair, kind, table.roundTableId)).flatMap(Object.values);
  const all = [...(await cells("attendance")), ...(await cells("summary-record"))];
  expect(all.join()).toContain("@SUM(A1)");
  expect(all.filter((cell) => /^[=@]/.test(cell))).toEqual([]);
  const ask = (given: string) =>
    outcomeOf(table.phone, "askToJoin", { code: table.code, countryCode: "KE", name: given });
  expect([await ask(" \u200b "), await ask("Two\nlines"), await ask("x".repeat(201))]).toEqual([
    "VALUE_MISSING name",
    "VALUE_INVALID name",
    "VALUE_INVALID name",
  ]);
});
