import { beforeAll, expect, it } from "@jest/globals";
import { agendaItemIds } from "../support/breakout.js";
import { useServer } from "../support/server.js";
import { split } from "../support/split.js";
import { buildStructure, change, outcomeOf, read } from "../support/structure.js";

const server = useServer();
let scene, secretariat, conferenceId, roundTableId;

beforeAll(async () => {
  scene = await buildStructure(server);
  ({ secretariat, conferenceId } = scene);
  roundTableId = scene.tables.africa;
});

const statusOf = async (client) => (await client.send("{ viewer { id } }")).status;
const act = (mutation, input, fields) => change(secretariat, mutation, input, fields);
const addStaff = async (more) =>
  (await act("addStaff", { conferenceId, name: "Ada", ...more }, "participation { id }")).participation.id;
const adviser = (more) => ({ delegationId: scene.idOf("zm"), function: "ADVISER", ...more });
const addAdviser = async () =>
  (await act("addDelegate", adviser({ name: "Ada" }), "delegate { participation { id } }")).delegate.participation.id;
const personOf = (id) => read(secretariat, "node", id, "... on Participation { delegate { id } appointments { id } }");
const withdraw = async (id) => act("withdrawDelegate", { delegateId: (await personOf(id)).delegate.id });
const codeOf = async (participationId) => (await act("issueAccessCode", { participationId }, "accessCode")).accessCode;

it.each([
  ["withdrawDelegate", addAdviser, withdraw],
  [
    "endAppointment",
    () => addStaff({ appointments: [{ roundTableId, role: "RAPPORTEUR" }] }),
    async (id) => act("endAppointment", { appointmentId: (await personOf(id)).appointments[0].id }),
  ],
  [
    "changeStaff",
    () => addStaff({ isSecretariat: true }),
    (participationId) => act("changeStaff", { participationId, isSecretariat: false }),
  ],
  [
    "dismissCredentialsOfficer",
    () => addStaff({ isCredentialsOfficer: true }),
    (participationId) => act("dismissCredentialsOfficer", { participationId }),
  ],
  [
    "assignTranslator",
    () => addStaff({ translatedRoundTableIds: [roundTableId] }),
    (participationId) => act("assignTranslator", { roundTableId, participationId, isAssigned: false }),
  ],
  [
    "removeRoundTable",
    async () => {
      const { roundTable } = await act("createRoundTable", { conferenceId, title: "Panel" }, "roundTable { id }");
      scene.panelId = roundTable.id;
      return addStaff({ appointments: [{ roundTableId: roundTable.id, role: "FACILITATOR" }] });
    },
    () => act("removeRoundTable", { roundTableId: scene.panelId }),
  ],
])("access ends with the last function in %s, and returns with another", async (_, add, end) => {
  const participationId = await add();
  const accessCode = await codeOf(participationId);
  const signedIn = await server.client().mutate("signIn", { accessCode }, "accessToken refreshToken");
  const person = server.client(signedIn.accessToken);
  const { path } = await change(person, "createCalendar", { conferenceId, locale: "EN" }, "path");
  const calendar = async () => (await fetch(new URL(path, server.url))).status;
  expect([await statusOf(person), await calendar()]).toEqual([200, 200]);

  await end(participationId);
  expect([await statusOf(person), await calendar()]).toEqual([401, 404]);
  expect(await server.client().mutate("signIn", { accessCode })).toMatchObject({ __typename: "AccessCodeRejected" });
  const refreshed = await server
    .client()
    .send(
      "mutation($input: RefreshSessionInput!) { refreshSession(input: $input) { ... on RefreshTokenRejected { endReason } } }",
      { input: { refreshToken: signedIn.refreshToken } },
    );
  expect(refreshed.data).toEqual({ refreshSession: { endReason: "ACCESS_ENDED" } });

  await act("appoint", { roundTableId, participationId, role: "OBSERVER" });
  expect(await statusOf(await server.signIn(accessCode))).toBe(200);
});

it("the end of the last function ends a subscription that needs no admission", async () => {
  const participationId = await addStaff({ isCredentialsOfficer: true });
  const notices = (await server.signIn(await codeOf(participationId))).subscribe(
    "subscription { myNotices { unreadCount } }",
  );
  await notices.until(1);
  await act("dismissCredentialsOfficer", { participationId });
  expect((await notices.ended).code).toBe(4401);
});

it("a person without a function gets no code, and a head who takes the person back gives no access", async () => {
  const participationId = await addAdviser();
  const person = await server.signIn(await codeOf(participationId));
  await withdraw(participationId);
  expect([
    await outcomeOf(secretariat, "issueAccessCode", { participationId }),
    await outcomeOf(secretariat, "reissueAccessCode", { participationId }),
    await outcomeOf(secretariat, "issueAccessCodes", { participationIds: [participationId] }),
  ]).toEqual(["VALUE_UNKNOWN participationId", "VALUE_UNKNOWN participationId", "VALUE_UNKNOWN participationIds"]);
  await change(await scene.conference.as("head-zm"), "addDelegate", adviser({ participationId }));
  expect(await statusOf(person)).toBe(401);
  expect(await statusOf(await server.signIn(await codeOf(participationId)))).toBe(200);
});

it("a withdrawn delegate stops leading the region, but keeps access for a function on the staff", async () => {
  await act("openRoundTable", { roundTableId: scene.tables.plenary });
  await split(secretariat, (await agendaItemIds(secretariat, scene.tables.plenary))[0]);
  const statusAfterWithdrawal = async (role) => {
    const participationId = await addAdviser();
    const person = await server.signIn(await codeOf(participationId));
    await act("appoint", { roundTableId, participationId, role });
    await withdraw(participationId);
    return statusOf(person);
  };
  expect([await statusAfterWithdrawal("VICE_CHAIR"), await statusAfterWithdrawal("RAPPORTEUR")]).toEqual([401, 200]);
});
