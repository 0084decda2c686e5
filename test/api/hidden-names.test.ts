import { beforeAll, describe, expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import { buildConference } from "../support/conference.js";
import { delegationsOf, participationOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { change, outcomeOf, read } from "../support/structure.js";

const server = useServer();
let conference, africa, delegations, itemIds, secretariat, chair, zambia;
/** Staff from whom names are hidden. */
const readers = {};

beforeAll(async () => {
  conference = await buildConference(server, { furtherItems: 12, africanDelegations: 4 });
  africa = await openRoundTable(conference);
  chair = africa.chair;
  secretariat = await conference.as("secretariat");
  delegations = await delegationsOf(secretariat, conference);
  itemIds = (await agendaItemIds(chair, africa.id)).slice(1);
  const [own, lead, inSecretariat, withdrawn] = [...africa.heads.values()];
  zambia = own;
  await change(secretariat, "appoint", {
    roundTableId: africa.id,
    participationId: await participationOf(lead),
    role: "VICE_CHAIR",
  });
  await change(secretariat, "changeStaff", {
    participationId: await participationOf(inSecretariat),
    isSecretariat: true,
  });
  const participationId = await participationOf(withdrawn);
  await change(secretariat, "appoint", { roundTableId: africa.id, participationId, role: "RAPPORTEUR" });
  const [{ id: delegateId }] = await server.sql("SELECT id FROM delegate WHERE participation_id = $1", [
    participationId,
  ]);
  await change(secretariat, "withdrawDelegate", { delegateId });
  const input = { conferenceId: conference.id, name: "Board", scopes: ["IDEAS"] };
  const token = server.client((await change(secretariat, "createApiToken", input, "token")).token);
  Object.assign(readers, { lead, inSecretariat, withdrawn, token });
});

const newBreakout = (settings) => openBreakout(chair, itemIds.pop(), settings);
const wording = { kind: "CHALLENGE", body: "Smugglers.", locale: "EN" };

/** Zambia posts, edits, answers and withdraws. Returns all that tells the reader who it was. */
async function namesSeenBy(reader, hidesNames) {
  const breakoutId = await newBreakout({ hidesNames });
  const topicIds = [await createTopic(chair, breakoutId, "A")];
  await createTopic(chair, breakoutId, "B");
  const rankingId = await openRanking(chair, breakoutId);
  const work = async () => {
    const ideaId = await postIdea(zambia, breakoutId, "One");
    await change(zambia, "editIdea", { ideaId, ...wording });
    await change(zambia, "namePriorities", { rankingId, topicIds });
    await change(zambia, "withdrawIdea", { ideaId: await postIdea(zambia, breakoutId, "Two") });
  };
  const selection = `actor { id } ... on IdeaEvent { delegationId idea { delegation { id } } }
    ... on RankingAnsweredEvent { answeredBy { id } }`;
  // The chair follows with the same document, so that both could share an execution.
  let events;
  const follow = async () => (events = await eventsDuring(africa, work, selection, reader));
  await eventsDuring(africa, follow, selection);
  expect(events).toHaveLength(5);
  const fields = "ideas { nodes { delegation { id } } } ranking { answeredDelegationIds }";
  return JSON.stringify([events, await readNode(reader, breakoutId, "Breakout", fields)]);
}

describe("a hidden name", () => {
  it.each(["lead", "inSecretariat", "withdrawn", "token"])("is in no field or event for %s", async (name) => {
    expect(await namesSeenBy(readers[name], true)).not.toMatch(/[0-9a-f]{8}-/);
  });

  it("is seen by staff without a seat, and a name that is shown also by a lead", async () => {
    expect(await namesSeenBy(chair, true)).toContain(delegations.get("zm").id);
    expect(await namesSeenBy(readers.lead, false)).toContain(delegations.get("zm").id);
  });

  it("is not in the list of the audit trail for a token or a delegate in the secretariat", async () => {
    const entriesFor = async (client) =>
      (await read(client, "conference", conference.id, "trail { entries(first: 1) { nodes { by } } }")).trail.entries;
    expect([await entriesFor(readers.token), await entriesFor(readers.inSecretariat)]).toEqual([null, null]);
    expect(await entriesFor(secretariat)).not.toBeNull();
  });

  it("does not lead a delegate in the secretariat from a person to an idea that can be erased", async () => {
    const textId = await postIdea(zambia, await newBreakout({ hidesNames: true }), "Erasable");
    const fields = `erasableTexts(authorId: "${await participationOf(zambia)}") { textId }`;
    const foundBy = async (client) => (await read(client, "conference", conference.id, fields)).erasableTexts;
    expect(await foundBy(secretariat)).toContainEqual({ textId });
    expect(await foundBy(readers.inSecretariat)).not.toContainEqual({ textId });
  });

  it("cannot be found by trying delegations in a correction", async () => {
    const breakoutId = await newBreakout({ hidesNames: true });
    const [zm, ke] = ["zm", "ng"].map((code) => delegations.get(code).id);
    const ideaId = await postIdea(chair, breakoutId, wording.body, { delegationId: zm });
    const tryBoth = async (reader) => [
      await outcomeOf(reader, "editIdea", { ideaId, ...wording, delegationId: zm }),
      await outcomeOf(reader, "editIdea", { ideaId, ...wording, delegationId: ke }),
    ];
    for (const reader of [readers.lead, readers.token])
      expect(await tryBoth(reader)).toEqual(["PROPOSER_ONLY", "PROPOSER_ONLY"]);
    await change(chair, "editIdea", { ideaId, ...wording, delegationId: ke });
    expect(await tryBoth(readers.lead)).toEqual(["NOT_FOUND", "NOT_FOUND"]);

    const typedId = await postIdea(readers.lead, breakoutId, "Typo", { delegationId: zm });
    await change(readers.lead, "editIdea", { ideaId: typedId, ...wording, delegationId: ke });
  });
});

it("an idea gets a name after names were hidden only if its sender says that they are shown", async () => {
  const breakoutId = await newBreakout({ hidesNames: true });
  await change(chair, "changeBreakout", { breakoutId, hidesNames: false });
  const aloud = { delegationId: delegations.get("zm").id };
  const refusal = { reason: "NAMES_SETTING_CHANGED", message: expect.stringContaining("`namesHidden: false`") };
  const post = (client, more = {}) => client.mutate("postIdea", { breakoutId, ...wording, ...more });
  expect([await post(zambia), await post(chair, aloud)]).toMatchObject([refusal, refusal]);
  await postIdea(zambia, breakoutId, "Seen", { namesHidden: false });
  expect(await post(readers.lead)).toMatchObject(refusal);
});
