import { setTimeout as sleep } from "node:timers/promises";
import { COUNTRY_CODES } from "../../src/domain/conference/country-names.rules.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { medianRows, roundTo } from "../statistics.js";
import { withSittingServer } from "./sitting-server.js";

/** How often the web app asks, in milliseconds. */
const POLL = 2_000;

type Send = <Result>(query: string, variables: object, token?: string) => Promise<Result>;

/** In milliseconds. */
type Times = Record<"asking" | "admitting" | "all" | "withBadges" | "undoing", number>;

async function run(settings: Settings): Promise<Outcome> {
  const [rounds, people] = [settings.rounds ?? (settings.short ? 1 : 3), settings.short ? 10 : 200];
  const results: Times[] = [];
  // A new server for each round, because an address may send only so many requests in a minute.
  for (let round = 1; round <= rounds; round += 1)
    await withSittingServer(async ({ server }) => {
      const send = senderTo(server.port);
      await measure(send, 10);
      results.push(await measure(send, people));
      logProgress(`${people} people have joined after ${roundTo(results.at(-1)!.all / 1_000)} s`);
    });
  const valuesOf = ({ asking, admitting, all, withBadges, undoing }: Times): Record<string, number> => ({
    askingSeconds: asking / 1_000,
    admittingSeconds: admitting / 1_000,
    allSeconds: all / 1_000,
    ratioOfAskingToSigningIn: asking / withBadges,
    undoingSeconds: undoing / 1_000,
  });
  const tables = { "People behind one address join at once": medianRows(results, () => ({ people }), valuesOf) };
  return { plan: { rounds, people }, tables, failures: [] };
}

/**
 * All ask at once and poll, the chair admits them together, and they sign in. Then they sign in again, as with badges, and
 * the chair undoes the admissions.
 */
async function measure(send: Send, people: number): Promise<Times> {
  const signIn = async (accessCode: string): Promise<string> =>
    (await send<{ accessToken: string }>(SIGN_IN, { accessCode })).accessToken;
  const { accessToken, conference, roundTable } = await send<Started>(START, {}, await signIn("demo-admin"));
  const startedAt = performance.now();
  const requests = COUNTRY_CODES.slice(0, people).map(async (countryCode) => {
    const { longCode: code } = await send<{ longCode: string }>(INVITATION, { code: conference.joining.code });
    return (await send<{ secret: string }>(ASK, { input: { code, countryCode, name: "A delegate" } })).secret;
  });
  const entering = requests.map(async (request) => {
    const secret = await request;
    while (!(await send<{ isAdmitted: boolean }>(OWN_REQUEST, { secret })).isAdmitted) await sleep(POLL);
    await signIn(secret);
  });
  const secrets = await Promise.all(requests);
  const askedAt = performance.now();
  const { joinRequests } = await send<{ joinRequests: { id: string }[] }>(WAITING, { id: conference.id }, accessToken);
  const joinRequestIds = joinRequests.map(({ id }) => id);
  await send(ADMIT, { input: { conferenceId: conference.id, joinRequestIds, checkInAt: roundTable.id } }, accessToken);
  const admittedAt = performance.now();
  await Promise.all(entering);
  const enteredAt = performance.now();
  await Promise.all(secrets.map(signIn));
  const signedInAt = performance.now();
  await send(UNDO, { input: { conferenceId: conference.id, joinRequestIds } }, accessToken);
  return {
    asking: askedAt - startedAt,
    admitting: admittedAt - askedAt,
    all: enteredAt - startedAt,
    withBadges: signedInAt - enteredAt,
    undoing: performance.now() - signedInAt,
  };
}

/** A refusal has none of the selected fields, and fails the run. */
function senderTo(port: number): Send {
  return async <Result>(query: string, variables: object, token?: string): Promise<Result> => {
    const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
    const body = JSON.stringify({ query, variables });
    const response = await fetch(`http://127.0.0.1:${port}/graphql`, { method: "POST", headers, body });
    const answer = (await response.json()) as { data?: Record<string, object | null> };
    const [result] = Object.values(answer.data ?? {});
    if (!result || Object.keys(result).length === 0) throw new Error(`${query}: ${JSON.stringify(answer)}`);
    return result as Result;
  };
}

interface Started {
  readonly accessToken: string;
  readonly conference: { readonly id: string; readonly joining: { readonly code: string } };
  readonly roundTable: { readonly id: string };
}

const SIGN_IN = `mutation ($accessCode: String!) { signIn(input: { accessCode: $accessCode }) { ... on SignInSuccess { accessToken } } }`;
const START = `mutation { startRoundTable(input: { title: "Measured" }) {
  ... on StartRoundTableSuccess { accessToken conference { id joining { code } } roundTable { id } } } }`;
const INVITATION = `query ($code: String!) { joiningInvitation(code: $code) { ... on JoiningInvitationSuccess { title longCode countries { code name } } } }`;
const ASK = `mutation ($input: AskToJoinInput!) { askToJoin(input: $input) { ... on AskToJoinSuccess { secret } } }`;
const OWN_REQUEST = `query ($secret: String!) { joinRequest(secret: $secret) { isAdmitted title number name roundTableId } }`;
const WAITING = `query ($id: ID!) { conference(id: $id) { joinRequests { id number name obstacle country { name } } } }`;
const ADMIT = `mutation ($input: AdmitJoinRequestsInput!) { admitJoinRequests(input: $input) { ... on AdmitJoinRequestsSuccess { joinRequests { id } } } }`;
const UNDO = `mutation ($input: UndoJoinAdmissionsInput!) { undoJoinAdmissions(input: $input) { ... on UndoJoinAdmissionsSuccess { joinRequests { id } } } }`;

export const joining: Scenario = {
  name: "joining",
  group: "arrivals",
  description: "200 people behind one address ask to join, are admitted and sign in",
  run,
};
