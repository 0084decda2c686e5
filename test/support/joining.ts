import { randomBytes } from "node:crypto";
import { Client } from "./client.js";
import type { TestServer } from "./server.js";
import { change, read } from "./structure.js";

type Target = Pick<TestServer, "url"> & Partial<Pick<TestServer, "client">>;

export const newSecret = (): string => randomBytes(32).toString("hex");

/** A client without a sign-in. If the server trusts a proxy, it has an address of its own unless one is given. */
export const visitor = (server: Target, address = `10.${randomBytes(3).join(".")}`): Client =>
  new Client(server.url, undefined, server.client?.().address && address);

/** Returns the invitation of a joining code, or the reason why there is none. */
export async function invitationOf(client: Client, code: string): Promise<any> {
  const { data, errors } = await client.send(
    `query I($code: String!) { joiningInvitation(code: $code) {
      ... on JoiningInvitationSuccess { title longCode countries { code name } } ... on JoiningRefused { reason retryAfterSeconds } } }`,
    { code },
  );
  if (errors) throw new Error(JSON.stringify(errors));
  return data.joiningInvitation;
}

export async function ownRequest(client: Client, secret: string): Promise<any> {
  const { data, errors } = await client.send(
    "query R($secret: String!) { joinRequest(secret: $secret) { isAdmitted number name country { code } roundTableId } }",
    { secret },
  );
  if (errors) throw new Error(JSON.stringify(errors));
  return data.joinRequest;
}

/** What the secretariat and the phones do in a conference in which joining is open. */
export async function joiningAt(server: Target, secretariat: Client, conferenceId: string) {
  const { code } = (await read(secretariat, "conference", conferenceId, "joining { code }")).joining;
  const phone = visitor(server);
  const waiting = async (): Promise<any[]> =>
    (await read(secretariat, "conference", conferenceId, "joinRequests { id number name obstacle country { code } }"))
      .joinRequests;
  const ask = async (
    countryCode: string,
    name = `Person of ${countryCode}`,
    secret = newSecret(),
    more: object = {},
  ) => {
    const { joinRequest } = await change(
      phone,
      "askToJoin",
      { code, countryCode, name, secret, ...more },
      "joinRequest { number }",
    );
    const { id } = (await waiting()).find(({ number }) => number === joinRequest.number);
    return { id: id as string, number: joinRequest.number as string, secret };
  };
  const input = (requests: readonly { id: string }[], more: object = {}) => ({
    conferenceId,
    joinRequestIds: requests.map(({ id }) => id),
    ...more,
  });
  /** Returns the countries of those who are admitted. */
  const admit = async (requests: readonly { id: string }[], more?: object): Promise<string[]> => {
    const fields = "joinRequests { country { code } }";
    const { joinRequests } = await change(secretariat, "admitJoinRequests", input(requests, more), fields);
    return joinRequests.map(({ country }: any) => country.code);
  };
  return { code: code as string, phone, waiting, ask, input, admit };
}

/** Starts a round table as the administrator. */
export async function startRoundTable(
  server: Pick<TestServer, "url" | "client" | "signIn" | "administrator">,
  input: object = {},
) {
  const fields = "accessToken accessCode conference { id } roundTable { id agendaItems { id } }";
  const started = await change(
    await server.administrator(),
    "startRoundTable",
    { title: "Stolen cars", ...input },
    fields,
  );
  const chair = server.client(started.accessToken);
  const [conferenceId, roundTableId] = [started.conference.id as string, started.roundTable.id as string];
  const agendaItemId = started.roundTable.agendaItems[0].id as string;
  const joining = await joiningAt(server, chair, conferenceId);
  /** Admits and checks in a head for each country, and signs them in. */
  const join = async (...countries: string[]): Promise<Client[]> => {
    const requests = [];
    for (const country of countries) requests.push(await joining.ask(country));
    await joining.admit(requests, { checkInAt: roundTableId });
    return Promise.all(requests.map(({ secret }) => server.signIn(secret)));
  };
  const plenary = { roundTableId, agendaItemId };
  /** Opens the sitting, and a ballot on a text of the chair. */
  const openBallot = async (terms: object = {}, at = plenary): Promise<string> => {
    const { roundTableId, agendaItemId } = at;
    await chair.mutate("openRoundTable", { roundTableId });
    await chair.mutate("takeUpAgendaItem", { agendaItemId });
    const text = { agendaItemId, title: "Ports", text: "Urges members to check cars at ports.", isChairsText: true };
    const { recommendation } = await change(chair, "proposeRecommendation", text, "recommendation { id }");
    return (await change(chair, "openBallot", { recommendationId: recommendation.id, ...terms }, "ballot { id }"))
      .ballot.id;
  };
  const decide = async (ballotId: string): Promise<void> => {
    for (const step of ["closeBallot", "declareDecision"]) await change(chair, step, { ballotId });
  };
  const accessCode = started.accessCode as string;
  return { ...joining, chair, accessCode, conferenceId, roundTableId, agendaItemId, join, openBallot, decide };
}
