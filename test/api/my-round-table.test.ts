import { randomUUID } from "node:crypto";
import { afterEach, describe, expect, it } from "@jest/globals";
import type { Client, Watch } from "../support/client.js";
import { eventually } from "../support/eventually.js";
import { WITHOUT_REFRESH } from "../support/live-round-table/screen.js";
import { metricOf } from "../support/metrics.js";
import { openMotion } from "../support/motions.js";
import { asViceChair, openBallot, openRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { bringBack, declare, openMeeting, proposeText, split, voteFor } from "../support/split.js";
import { buildStructure, change } from "../support/structure.js";
import { endCodesOf } from "../support/viewers.js";

const server = useServer({}, WITHOUT_REFRESH);
const followers = new Set<Client>();
afterEach(async () => {
  await Promise.all([...followers].map((client) => client.close()));
  followers.clear();
  await eventually(async () => (await metricOf(server, "subscriptions_active")) === 0);
});

const PLACE = "roundTable { id } myVotes { ballotId choice }";
const resultsOf = ({ messages }: Watch) => messages.map(({ data }) => data?.mine);
const executions = () => metricOf(server, "live_query_executions_total");
const at = (id: string | null, ...myVotes: object[]) => ({ roundTable: id && { id }, myVotes });

function start(client: Client, id: string, fields = PLACE, method: "subscribe" | "stream" = "subscribe"): Watch {
  followers.add(client);
  return client[method](`subscription { mine: liveMyRoundTable(conferenceId: "${id}") { ${fields} } }`);
}

async function follow(...args: Parameters<typeof start>): Promise<Watch> {
  const watch = start(...args);
  await watch.until(1);
  return watch;
}

/** Waits for the next message, which must be the only new one. */
async function expectNext(watch: Watch, step: () => Promise<unknown>, result: object): Promise<void> {
  const count = watch.messages.length;
  await step();
  await watch.until(count + 1);
  expect(resultsOf(watch).slice(count)).toEqual([result]);
}

async function openAfrica(africanDelegations = 3) {
  const options = { rules: rulesWith({ code: "MINE" }), africanDelegations, furtherDelegates: ["ALTERNATE"] };
  const structure = await buildStructure(server, options);
  const table = await openRoundTable(structure.conference);
  return { ...structure, table, zambia: table.heads.get("head-zm")! };
}

describe("liveMyRoundTable moves", () => {
  it.each(["subscribe", "stream"] as const)("a delegate through a split and its return (%s)", async (method) => {
    const { chair, heads, conferenceId, roundTableId, agendaItemId } = await openMeeting(server, "KE ZM CA");
    const kenya = await follow(heads.KE!, conferenceId, PLACE, method);
    const [canada, secretariat] = [await follow(heads.CA!, conferenceId), await follow(chair, conferenceId)];
    const { AFRICA, AMERICAS } = await split(chair, agendaItemId);
    await Promise.all([kenya.until(2), canada.until(2)]);
    // Canada is still checked in at the plenary, but the split decides.
    await change(heads.CA!, "checkOut", { roundTableId: AMERICAS!.roundTableId });
    expect(resultsOf(await follow(heads.CA!, conferenceId))).toEqual([at(AMERICAS!.roundTableId)]);
    const ballotId = await voteFor(chair, [heads.KE!, heads.ZM!], await proposeText(heads.KE!, AFRICA!, "Ports"));
    await kenya.until(3);
    await declare(chair, ballotId);
    await kenya.until(4);
    await bringBack(chair, agendaItemId);
    await Promise.all([kenya.until(5), canada.until(3)]);
    kenya.stop();

    const [plenary, africa] = [at(roundTableId), AFRICA!.roundTableId];
    expect(resultsOf(kenya)).toEqual([
      plenary,
      at(africa),
      at(africa, { ballotId, choice: "FOR" }),
      at(africa),
      plenary,
    ]);
    expect(resultsOf(canada)).toEqual([plenary, at(AMERICAS!.roundTableId), plenary]);
    expect(resultsOf(secretariat)).toEqual([plenary]);
  });

  it("to the latest check-in at a sitting, and to the plenary when that closes", async () => {
    const { conference, conferenceId, tables, table, zambia } = await openAfrica();
    const [africa, plenary] = [{ roundTableId: tables.africa }, { roundTableId: tables.plenary }];
    const watch = await follow(zambia, conferenceId);
    expect(resultsOf(watch)).toEqual([at(tables.africa)]);
    await change(zambia, "checkIn", plenary); // which has not opened yet
    const president = await conference.as("facilitator-plenary");
    await expectNext(watch, () => change(president, "openRoundTable", plenary), at(tables.plenary));
    await expectNext(watch, () => change(zambia, "checkOut", plenary), at(tables.africa));
    await expectNext(watch, () => change(zambia, "checkOut", africa), at(tables.plenary));
    await expectNext(watch, () => change(zambia, "checkIn", africa), at(tables.africa));
    await expectNext(watch, () => change(table.chair, "closeRoundTable", africa), at(tables.plenary));
  });

  it("to a drafting group that was formed after the subscription began", async () => {
    const { conferenceId, table, zambia, idOf } = await openAfrica();
    const watch = await follow(zambia, conferenceId);
    const input = { recommendationId: table.recommendationId, delegationIds: [idOf("zm"), idOf("ke")] };
    const formed = await change(table.chair, "formDraftingGroup", input, "draftingGroup { roundTable { id } }");
    const roundTableId = formed.draftingGroup.roundTable.id;
    await table.chair.mutate("openRoundTable", { roundTableId });
    await expectNext(watch, () => change(zambia, "checkIn", { roundTableId }), at(roundTableId));
  });

  it("a person who loses an admission, and one who is nowhere and gains one", async () => {
    const { conference, conferenceId, secretariat, tables, table, zambia, idOf } = await openAfrica();
    const watch = await follow(zambia, conferenceId);
    const unseat = { roundTableId: tables.africa, unseatDelegationIds: [idOf("zm")] };
    await expectNext(watch, () => change(secretariat, "changeSeats", unseat), at(tables.plenary));

    const guest = await conference.as("rapporteur-africa");
    const nowhere = await follow(guest, conferenceId);
    await asViceChair({ ...table, id: tables.plenary }, secretariat, guest, () => nowhere.until(2));
    await nowhere.until(3);
    expect(resultsOf(nowhere)).toEqual([at(null), at(tables.plenary), at(null)]);
  });

  it("nobody out of a cancelled plenary, and sends nothing more of a former round table", async () => {
    const { conferenceId, secretariat, tables, table, zambia } = await openAfrica();
    const watch = await follow(zambia, conferenceId, "roundTable { id state }");
    const shows = (id: string, state: string) => ({ roundTable: { id, state } });
    const [africa, plenary] = [{ roundTableId: tables.africa }, { roundTableId: tables.plenary }];
    await expectNext(watch, () => change(zambia, "checkOut", africa), shows(tables.plenary, "SCHEDULED"));
    await change(table.chair, "suspendRoundTable", africa);
    const cancel = () => change(secretariat, "cancelRoundTable", { ...plenary, reason: "A storm." });
    await expectNext(watch, cancel, shows(tables.plenary, "CANCELLED"));
    const reopen = () => change(secretariat, "reopenRoundTable", { ...plenary, reason: "It has passed." });
    await expectNext(watch, reopen, shows(tables.plenary, "SCHEDULED"));
    await expectNext(watch, () => change(zambia, "checkIn", africa), shows(tables.africa, "SUSPENDED"));
  });
});

describe("myVotes", () => {
  it("has the delegation's votes until the declaration, also those of a colleague and on a motion", async () => {
    const { conference, conferenceId, tables, table, zambia } = await openAfrica();
    const alternate = await conference.as("alternate-zm");
    await change(alternate, "checkIn", { roundTableId: table.id });
    const [watch, kenya] = [
      await follow(alternate, conferenceId),
      await follow(table.heads.get("head-ke")!, conferenceId),
    ];
    const before = await executions();
    const vote = (name: string, ballotId: string, choice: string) =>
      expectNext(watch, () => change(zambia, name, { ballotId, choice }), at(tables.africa, { ballotId, choice }));

    const { ballotId: motionId } = await openMotion(table, table.recommendationId);
    await vote("castVote", motionId, "AGAINST");
    const cancel = () => change(table.chair, "cancelBallot", { ballotId: motionId, reason: "A slip." });
    await expectNext(watch, cancel, at(tables.africa));
    const ballotId = await openBallot(table, { tallyVisibility: "HIDDEN" });
    await vote("castVote", ballotId, "FOR");
    const afterOpening = await executions();
    await vote("changeVote", ballotId, "ABSTAIN");
    expect(await executions()).toBe(afterOpening);
    expect(afterOpening).toBeGreaterThan(before);
    await change(table.chair, "closeBallot", { ballotId });
    expect(resultsOf(await follow(zambia, conferenceId))).toEqual([at(tables.africa, { ballotId, choice: "ABSTAIN" })]);
    await expectNext(watch, () => change(table.chair, "declareDecision", { ballotId }), at(tables.africa));
    expect(resultsOf(kenya)).toEqual([at(tables.africa)]);
  });

  it("tells no more of secret votes than liveRoundTable, and their papers cause no read", async () => {
    const { conferenceId, table, zambia } = await openAfrica(7);
    const ballotId = await openBallot(table, { mode: "SECRET" });
    const fields = "openBallots { turnout { voted } tally { for } eligibleDelegations { hasVoted } }";
    const watch = await follow(zambia, conferenceId, `roundTable { ${fields} } myVotes { choice }`);
    const plain = zambia.subscribe(`subscription { mine: liveRoundTable(id: "${table.id}") { ${fields} } }`);
    await plain.until(1);
    const { FOR } = await optionsOf(zambia, ballotId);
    const heads = [...table.heads.values()];
    const before = await executions();
    for (const head of heads.slice(0, 4)) await castSecretVote(head, ballotId, FOR, randomUUID());
    expect(await executions()).toBe(before);
    await follow(zambia, conferenceId, `roundTable { ${fields} } myVotes { choice }`); // reads all again
    for (const head of heads.slice(4, 6)) await castSecretVote(head, ballotId, FOR, randomUUID());
    await Promise.all([watch.until(2), plain.until(2)]);
    await change(table.chair, "cancelBallot", { ballotId, reason: "A test." });
    await Promise.all([watch.until(3), plain.until(3)]);
    expect(resultsOf(watch)).toEqual(resultsOf(plain).map((roundTable) => ({ roundTable, myVotes: [] })));
    expect(resultsOf(plain).map(({ openBallots }) => openBallots[0]?.turnout.voted)).toEqual([0, 5, undefined]);
    const extensionsOf = ({ messages }: Watch) => messages.map(({ extensions }) => extensions);
    expect(extensionsOf(watch)).toEqual(extensionsOf(plain));
  });
});

describe("liveMyRoundTable", () => {
  it("takes aliases, fragments and directives, and sends whole results to a client that asks for patches", async () => {
    const { conferenceId, table, zambia } = await openAfrica();
    const ballotId = await openBallot(table);
    followers.add(zambia);
    const query = `subscription ($id: ID!, $no: Boolean!) { mine: liveMyRoundTable(conferenceId: $id) {
        a: roundTable { x: code } ...Own b: roundTable { x: openBallots { tally { for } } state } a: roundTable { kind }
        empty: roundTable { id @include(if: $no) } none: roundTable @include(if: $no) { id } } }
      fragment Own on MyRoundTable { __typename constructor: myVotes { __typename how: choice } }`;
    const watch = zambia.subscribe(query, { id: conferenceId, no: false }, undefined, { patches: true, gzip: true });
    await watch.until(1);
    await change(zambia, "castVote", { ballotId, choice: "FOR" });
    await watch.until(2);
    expect(JSON.stringify(resultsOf(watch)[1])).toBe(
      JSON.stringify({
        a: { x: "AFR", kind: "REGIONAL" },
        __typename: "MyRoundTable",
        constructor: [{ __typename: "MyVote", how: "FOR" }],
        b: { x: [{ tally: { for: 1 } }], state: "OPEN" },
        empty: {},
      }),
    );
  });

  it("executes the round table once for people who have voted differently", async () => {
    const { conferenceId, table } = await openAfrica();
    const ballotId = await openBallot(table);
    const heads = [...table.heads.values()];
    const fields = "roundTable { openBallots { turnout { voted } } } myVotes { choice }";
    const watches = await Promise.all(heads.map((head) => follow(head, conferenceId, fields)));
    const before = await executions();
    const choices = ["FOR", "AGAINST", "ABSTAIN"];
    for (const [index, choice] of choices.entries()) {
      await change(heads[index]!, "castVote", { ballotId, choice });
      await Promise.all(watches.map((watch) => watch.until(index + 2)));
    }
    expect(watches.map((watch) => resultsOf(watch).at(-1).myVotes)).toEqual(choices.map((choice) => [{ choice }]));
    expect((await executions()) - before).toBe(3);
  });

  it("counts as one live query through all moves, and sends nothing for a move that the selection cannot show", async () => {
    const { conferenceId, tables, zambia } = await openAfrica();
    const watches: Watch[] = [];
    for (let index = 0; index < 9; index += 1)
      watches.push(await follow(zambia, conferenceId, `n${index}: roundTable { id }`));
    const blind = await follow(zambia, conferenceId, "roundTable { conference { id } }");
    const secondDevice = await follow(zambia, conferenceId, "n0: roundTable { id }");
    expect(await endCodesOf(start(zambia, conferenceId))).toEqual(["LIMIT_EXCEEDED"]);
    for (const [index, step] of ["checkOut", "checkIn"].entries()) {
      await change(zambia, step, { roundTableId: tables.africa });
      await Promise.all([...watches, secondDevice].map((watch) => watch.until(index + 2)));
    }
    expect(resultsOf(secondDevice).map(({ n0 }) => n0.id)).toEqual([tables.africa, tables.plenary, tables.africa]);
    expect(blind.messages).toHaveLength(1);
    blind.stop();
    await follow(zambia, conferenceId);
  });

  it("refuses strangers and unknown ids alike, and fields that cannot be live also for a person who is nowhere", async () => {
    const [own, other] = [await buildStructure(server), await buildStructure(server)];
    for (const id of [own.conferenceId, other.tables.plenary, randomUUID(), "1"])
      expect(await endCodesOf(start(other.secretariat, id))).toEqual(["NOT_FOUND"]);
    const nowhere = await own.conference.as("rapporteur-africa");
    const watch = start(nowhere, own.conferenceId.toUpperCase(), "roundTable { openBallots { myVote { choice } } }");
    expect(await endCodesOf(watch)).toEqual(["BAD_USER_INPUT"]);
    expect(watch.messages[0].errors[0].message).toContain("Ballot.myVote");
  });
});
