import { rememberIds } from "./known-ids.js";
import { livePanel } from "./live-panel.js";
import { token } from "./token.js";

/** The roles Facilitator and Delegate meet at this chair's round table in the small conference, where two delegations are a quorum. */
const CHAIR = "demo-rehearsal-facilitator-americas";
const DELEGATIONS = ["demo-rehearsal-mx", "demo-rehearsal-ar"];
const ROLE_KEY = "rotunda:stand-ins";

/**
 * A vote needs a chair and delegations. With demo data, the page plays those that the person does not, through the API and with the
 * public codes. They never close a ballot that another window has opened.
 *
 * @param {{ post(params: object, authorization: string | null): Promise<object> }} transport
 */
export function createStandIns(transport) {
  const cast = createCast(transport);
  const scripts = { facilitator: besideFacilitator(cast), delegate: besideDelegate(cast) };
  let queue = Promise.resolve();
  /** @type {(moment: string, value?: object) => Promise<void>} A failure is reported, and the person's own operation goes on. */
  function play(moment, value) {
    const step = scripts[sessionStorage.getItem(ROLE_KEY)]?.[moment];
    if (step) queue = queue.then(() => step(value)).catch(({ message }) => say(`That failed: ${message}`));
    return queue;
  }
  token.onChange((_value, { isRenewal }) => isRenewal || sessionStorage.removeItem(ROLE_KEY));
  return {
    /** @type {(role: { id: string }) => Promise<void>} Call this when the person of a role has signed in with the demo's code. */
    join({ id }) {
      sessionStorage.setItem(ROLE_KEY, id);
      return play("join");
    },
    /** @type {(operationName: string) => Promise<void>} Also waits for the earlier steps. */
    before: (operationName) => play(`before${operationName}`),
    /** @type {(operationName: string, result: { data?: object }) => void} */
    after(operationName, { data }) {
      const [value] = Object.values(data ?? {});
      if (value?.__typename?.endsWith("Success")) void play(`after${operationName}`, value);
    },
  };
}

/** @typedef {ReturnType<typeof createCast>} Cast */
/** @typedef {Record<string, (value: object) => Promise<void> | void>} Script steps by the moment at which they are played */

/** @type {(cast: Cast) => Script} */
function besideFacilitator(cast) {
  return {
    async join() {
      await openSitting(cast);
      say("The sitting is open. This page plays Mexico and Argentina, who comment and vote.");
    },
    async afterProposeChairsText({ recommendation }) {
      const input = { recommendationId: recommendation.id, body: "Mexico can connect two posts this year." };
      await cast.mutate(DELEGATIONS[0], "postComment", input);
      say("Mexico has commented.");
    },
    async afterOpenBallot({ ballot }) {
      for (const code of DELEGATIONS) await cast.mutate(code, "castVote", { ballotId: ballot.id, choice: "FOR" });
      say("Mexico and Argentina have voted.");
    },
  };
}

/** @type {(cast: Cast) => Script} */
function besideDelegate(cast) {
  let recommendationId;
  /** @type {{ id: string, isOwn?: boolean } | undefined} The ballot of the last vote. `isOwn`: this page has opened it. */
  let ballot;
  return {
    async join() {
      const { currentAgendaItem, agendaItems } = await openSitting(cast);
      if (!currentAgendaItem) await cast.mutate(CHAIR, "takeUpAgendaItem", { agendaItemId: agendaItems[0].id });
      say("The sitting is open. This page plays the chair, unless another window opens a ballot.");
    },
    afterProposeRecommendation: ({ recommendation }) => void (recommendationId = recommendation.id),
    async beforeCastVote() {
      const { roundTables } = await cast.ask("{ roundTables { openBallots { id myVote { choice } } } }");
      const waiting = roundTables.flatMap(({ openBallots }) => openBallots).findLast(({ myVote }) => !myVote);
      if (waiting) ballot = waiting;
      else if (recommendationId) {
        const input = { recommendationId, mode: "RECORDED", tallyVisibility: "LIVE" };
        const opened = await cast.mutate(CHAIR, "openBallot", input, "ballot { id }");
        ballot = { id: opened.ballot.id, isOwn: true };
        say("The chair has opened a ballot on your text.");
      }
      recommendationId = undefined;
      rememberIds({ ballot });
    },
    async beforeBallotResult() {
      rememberIds({ ballot }); // the live query may have found a newer one
      if (!ballot?.isOwn) return;
      ballot.isOwn = false;
      const ballotId = ballot.id;
      for (const mutation of ["closeBallot", "declareDecision"]) await cast.mutate(CHAIR, mutation, { ballotId });
      say("The chair has closed the ballot and declared the decision.");
    },
  };
}

/** @type {(cast: Cast) => Promise<object>} Returns the round table. */
async function openSitting(cast) {
  const read = async () =>
    (await cast.ask("{ roundTables { id state currentAgendaItem { id } agendaItems { id } } }", CHAIR)).roundTables[0];
  const roundTable = await read();
  const input = { roundTableId: roundTable.id };
  for (const code of DELEGATIONS) await cast.mutate(code, "checkIn", input);
  if (roundTable.state === "OPEN") return roundTable;
  await cast.mutate(CHAIR, "openRoundTable", input).catch(async (refusal) => {
    if ((await read()).state !== "OPEN") throw refusal; // another window may have been quicker
  });
  return roundTable;
}

/** An access token is valid for ten minutes. */
const TOKEN_MS = 8 * 60_000;

/** Sends operations as the person with an access code. Errors and refusals are thrown. */
function createCast(transport) {
  /** @type {Map<string, { authorization: string, until: number }>} */
  const sessions = new Map();

  async function post(query, variables, authorization) {
    const { data, errors } = await transport.post({ query, variables }, authorization);
    if (errors) throw new Error(errors[0].message);
    return data;
  }
  async function send(authorization, mutation, input, fields = "__typename") {
    const type = mutation[0].toUpperCase() + mutation.slice(1);
    const selection = `... on ${type}Success { ${fields} } ... on DomainError { message }`;
    const query = `mutation ($input: ${type}Input!) { ${mutation}(input: $input) { ${selection} } }`;
    const { [mutation]: result } = await post(query, { input }, authorization);
    if (result.message) throw new Error(result.message);
    return result;
  }
  async function signIn(accessCode) {
    if ((sessions.get(accessCode)?.until ?? 0) < Date.now()) {
      const { accessToken } = await send(null, "signIn", { accessCode }, "accessToken");
      sessions.set(accessCode, { authorization: `Bearer ${accessToken}`, until: Date.now() + TOKEN_MS });
    }
    return sessions.get(accessCode).authorization;
  }
  return {
    /** @type {(query: string, code?: string) => Promise<object>} Without a code, the person of the page asks. */
    ask: async (query, code) => post(query, {}, code ? await signIn(code) : token.authorization()),
    /** @type {(code: string, mutation: string, input: object, fields?: string) => Promise<object>} */
    mutate: async (code, mutation, input, fields) => send(await signIn(code), mutation, input, fields),
  };
}

/** @type {(text: string) => void} */
const say = (text) => livePanel.report("Demo", [text]);
