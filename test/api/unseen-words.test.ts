/** Each step that rests on words is sent after somebody has changed them: without its guard, with an old one, and with the right one. */
import { beforeEach, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import { issueCorrigendum } from "../support/corrigenda.js";
import { amendmentOf, delegationIdOf } from "../support/drafting.js";
import { itForAll } from "../support/for-all.js";
import { expectSuccess } from "../support/presentation.js";
import { publishedSchema } from "../support/published-schema.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";
import { declare, openMeeting, voteFor } from "../support/split.js";
import { buildStructure, change, read, signInAs } from "../support/structure.js";
import { recommendationOf } from "../support/texts.js";
import { taskFor } from "../support/translation-desk.js";

const server = useServer();
let meeting, chair, colleague, zambia, adviser, kenya, nigeria, agendaItemId, breakoutId;
beforeEach(async () => {
  meeting = await openMeeting(server, "ZM KE NG", { workingLanguages: ["EN", "FR"] });
  ({ chair, agendaItemId } = meeting);
  ({ ZM: zambia, KE: kenya, NG: nigeria } = meeting.heads);
  await change(chair, "takeUpAgendaItem", { agendaItemId });
  breakoutId = await openBreakout(chair, agendaItemId);
  const staff = { conferenceId: meeting.conferenceId, name: "Bo", isSecretariat: true };
  const { participation } = await change(chair, "addStaff", staff, "participation { id }");
  colleague = await signInAs(server, chair, participation.id);
  const second = { delegationId: await delegationIdOf(zambia), name: "Cy", function: "ALTERNATE" };
  const { delegate } = await change(chair, "addDelegate", second, "delegate { participation { id } }");
  adviser = await signInAs(server, chair, delegate.participation.id);
});

let count = 0;
const words = () =>
  `${random.pick(["Requests", "Invites", "Urges"])} a report within ${(count += random.int(1, 9))} days.`;
const asRead = (client, mutation, input) => expectSuccess(client.mutateAsRead(mutation, input));
const versionOf = async (id) => (await recommendationOf(chair, id, "currentVersion { number }")).currentVersion.number;
const paragraphOf = async (id) =>
  (await recommendationOf(chair, id, "currentVersion { paragraphs { paragraphId } }")).currentVersion.paragraphs[0]
    .paragraphId;
const cancel = (ballotId) => change(chair, "cancelBallot", { ballotId, reason: "Only a trial." });

/** Each of these makes a subject: its `input`, how somebody else changes it (`alter`), and how to `read` its guard. */
async function text(mutation = "proposeRecommendation") {
  const proposal = { agendaItemId, title: "Reports", text: words() };
  const recommendationId = (await change(zambia, mutation, proposal, "recommendation { id }")).recommendation.id;
  const read = async () => ({ expectedVersion: await versionOf(recommendationId) });
  const alter = async () =>
    change(zambia, "reviseRecommendation", { recommendationId, text: words(), ...(await read()) });
  return { input: { recommendationId }, read, alter };
}

/** Kenya's amendment changes when Kenya accepts an amendment to it. */
async function amendment() {
  const { recommendationId } = (await text()).input;
  const propose = async (client, place) => {
    const input = { recommendationId, expectedVersion: 1, kind: "REPLACE", text: words(), ...place };
    const amendmentId = (await change(client, "proposeAmendment", input, "amendment { id }")).amendment.id;
    await change(chair, "ruleOnAmendment", { amendmentId, isInOrder: true });
    return amendmentId;
  };
  const amendmentId = await propose(kenya, { paragraphId: await paragraphOf(recommendationId) });
  return {
    recommendationId,
    input: { amendmentId },
    read: () => amendmentOf(chair, amendmentId, "wordingHash"),
    alter: async () =>
      asRead(kenya, "acceptAmendment", { amendmentId: await propose(nigeria, { parentId: amendmentId }) }),
  };
}

async function idea() {
  const ideaId = await postIdea(zambia, breakoutId, words());
  return {
    input: { ideaId },
    read: async () => ({ expectedVersion: (await readNode(chair, ideaId, "Idea", "version")).version }),
    alter: () => change(zambia, "editIdea", { ideaId, kind: "REQUEST", locale: "EN", body: words() }),
  };
}

async function comment(guard, field) {
  const posted = { ...(await text()).input, body: words() };
  const commentId = (await change(zambia, "postComment", posted, "comment { id }")).comment.id;
  return {
    input: { commentId },
    read: () => readNode(chair, commentId, "Comment", `${guard}: ${field}`),
    alter: () => change(zambia, "editComment", { commentId, body: words() }),
  };
}

/** A subject whose guard is the value that `alter` has sent last. */
function lastValue(input, guard, first, next, send) {
  let value = first;
  return { input, read: () => ({ [guard]: value }), alter: () => send((value = next(value))) };
}
const after = (values) => (value) => values[values.indexOf(value) + 1];
const sent = (subject, by, more = {}, end?) => ({ ...subject, by, end, input: { ...subject.input, ...more } });

const STEPS = {
  sponsorRecommendation: async () => sent(await text(), kenya),
  proposeDraft: async () => sent(await text("draftRecommendation"), adviser),
  takeUpRecommendation: async () => {
    const subject = await text();
    return { ...sent(subject, kenya), settle: () => change(zambia, "withdrawRecommendation", subject.input) };
  },
  openBallot: async () => sent(await text(), chair, {}, cancelOpenBallot),
  "openBallot on an amendment": async () => {
    const subject = await amendment();
    return sent(subject, chair, { recommendationId: subject.recommendationId }, cancelOpenBallot);
  },
  openMotion: async () => sent(await text(), chair, { kind: "NO_ACTION" }, cancelOpenBallot),
  agreeAmendment: async () => sent(await amendment(), chair),
  acceptAmendment: async () => sent(await amendment(), zambia),
  takePosition: async () => sent(await amendment(), zambia, { stance: "SUPPORT" }),
  fileAmendmentTranslation: async () => {
    const subject = await amendment();
    const { recommendationId } = subject;
    const french = { locale: "FR", text: "Demande un rapport." };
    await change(chair, "fileTranslation", { recommendationId, expectedVersion: 1, isConformed: true, ...french });
    return sent(subject, chair, { ...french, text: "Demande une étude." });
  },
  mergeRecommendations: async () => {
    const texts = [await text(), await text()];
    const recommendationIds = texts.map(({ input }) => input.recommendationId);
    const read = async () => ({ expectedVersions: await Promise.all(recommendationIds.map(versionOf)) });
    const alter = () => random.pick(texts).alter();
    return { by: chair, input: { agendaItemId, recommendationIds, title: "Reports" }, read, alter };
  },
  supportIdea: async () => sent(await idea(), kenya, { isSupported: true }),
  supportComment: async () => sent(await comment("seenWordingAt", "editedAt"), kenya, { isSupported: true }),
  moveIdea: async () => {
    const { input } = await idea();
    const newTopic = () => createTopic(chair, breakoutId, words());
    const read = async () => {
      const { topic } = await readNode(chair, input.ideaId, "Idea", "topic { id }");
      return { from: { topicId: topic?.id ?? null } };
    };
    const alter = async () => change(colleague, "moveIdea", { ...input, topicId: await newTopic(), ...(await read()) });
    return { by: chair, input: { ...input, topicId: await newTopic() }, read, alter };
  },
  fileTranslation: async () => {
    const input = { ...(await text()).input, expectedVersion: 1, locale: "FR", isConformed: false, text: words() };
    return sent(
      lastValue(input, "expectedText", "", words, (text) => asRead(colleague, "fileTranslation", { ...input, text })),
      chair,
    );
  },
  saveTranslation: async () => {
    const body = words();
    await postIdea(zambia, breakoutId, body);
    const { subjectId, part, locale, wordingHash } = await taskFor(chair, meeting.roundTableId, body);
    const input = { subjectId, part, locale, wordingHash, text: words() };
    return sent(
      lastValue(input, "expectedText", "", words, (text) => asRead(colleague, "saveTranslation", { ...input, text })),
      chair,
    );
  },
  decideCredentials: async () => {
    const { conference, idOf } = await buildStructure(server, { credentialsOfficer: true });
    const officer = await conference.as("officer");
    const input = { delegationId: idOf("ke"), reason: "As examined." };
    const alter = () => asRead(officer, "decideCredentials", { ...input, decision: "PROVISIONAL" });
    const read = () => readNode(officer, input.delegationId, "Delegation", "expectedCredentials: credentials");
    return { by: officer, input: { ...input, decision: "REJECTED" }, read, alter };
  },
  proposeCorrigendum: async () => {
    const { recommendationId } = (await text()).input;
    await declare(chair, await voteFor(chair, [zambia, kenya], recommendationId));
    const changed = { paragraphId: await paragraphOf(recommendationId), text: words() };
    return {
      by: chair,
      input: { recommendationId, locale: "EN", reason: "A slip.", changes: [changed] },
      read: async () => ({
        changes: [{ ...changed, expectedText: (await recommendationOf(chair, recommendationId, "text")).text }],
      }),
      alter: () => issueCorrigendum(chair, colleague, recommendationId),
    };
  },
};

async function cancelOpenBallot() {
  await cancel((await read(chair, "roundTable", meeting.roundTableId, "openBallots { id }")).openBallots[0].id);
}

const cursors = async () => (await read(chair, "conference", meeting.conferenceId, "liveCursors")).liveCursors;

/** The refusal names the field to send, and nothing has happened. */
async function expectRefusal({ by, input }, mutation, guard) {
  const before = await cursors();
  expect((await by.mutate(mutation, { ...input, ...guard })).message).toMatch(/then send `/);
  expect(await cursors()).toEqual(before);
}

async function checkGuard(mutation, subject) {
  const outdated = await subject.read();
  for (let times = random.int(1, 2); times > 0; times -= 1) await subject.alter();
  await subject.settle?.();
  for (const guard of [{}, outdated]) await expectRefusal(subject, mutation, guard);
  await change(subject.by, mutation, { ...subject.input, ...(await subject.read()) });
  await subject.end?.();
}

itForAll(
  "a step needs no guard on the first wording, and lands on changed words only with the guard that names them",
  Object.entries(STEPS),
  ([name]) => name,
  async ([name, prepare]) => {
    const [mutation] = name.split(" ");
    const first = await prepare();
    await first.settle?.();
    await change(first.by, mutation, first.input);
    await first.end?.();
    await checkGuard(mutation, await prepare());
  },
);

/** What a delegation has said itself. `alter` is the request that overtakes the late one. */
const REPLACEMENTS = {
  changeVote: async () => {
    const ballotId = await voteFor(chair, [zambia], (await text()).input.recommendationId);
    const send = (choice) => change(zambia, "changeVote", { ballotId, choice });
    const subject = lastValue({ ballotId }, "expectedChoice", "FOR", after(["FOR", "ABSTAIN"]), send);
    return sent(subject, zambia, { choice: "AGAINST" }, cancelOpenBallot);
  },
  answerStrawPoll: async () => {
    const strawPollId = (await change(chair, "openStrawPoll", { agendaItemId }, "strawPoll { id }")).strawPoll.id;
    const send = (option) => change(zambia, "answerStrawPoll", { strawPollId, option });
    const end = () => change(chair, "closeStrawPoll", { strawPollId });
    return sent(lastValue({ strawPollId }, "expectedOption", null, after([null, 1]), send), zambia, { option: 2 }, end);
  },
  namePriorities: async () => {
    const ids = [await createTopic(chair, breakoutId, words()), await createTopic(chair, breakoutId, words())];
    const rankingId = await openRanking(chair, breakoutId);
    const send = (topicIds) => change(zambia, "namePriorities", { rankingId, topicIds });
    const subject = lastValue({ rankingId }, "expectedTopicIds", [], () => [ids[0]], send);
    return sent(subject, zambia, { topicIds: [ids[1]] }, () => change(chair, "closeRanking", { rankingId }));
  },
  takePosition: async () => {
    const { input } = await amendment();
    const send = (stance) => change(zambia, "takePosition", { ...input, stance });
    return sent(
      lastValue(input, "expectedStance", null, () => "SUPPORT", send),
      zambia,
      { stance: "OPPOSE" },
    );
  },
  editComment: async () => sent(await comment("expectedBody", "body"), zambia, { body: words() }),
  editIdea: async () => sent(await idea(), zambia, { kind: "REQUEST", locale: "EN", body: words() }),
};

itForAll(
  "a late request that names what it replaces undoes no newer one, and one without a guard replaces anything",
  Object.entries(REPLACEMENTS),
  ([name]) => name,
  async ([mutation, prepare]) => {
    for (const isGuarded of [true, false]) {
      const subject = await prepare();
      const outdated = await subject.read();
      await subject.alter();
      if (isGuarded) await expectRefusal(subject, mutation, outdated);
      await change(subject.by, mutation, { ...subject.input, ...(isGuarded && (await subject.read())) });
      await subject.end?.();
    }
  },
);

it("a colleague's preamble is published only by who has read it", async () => {
  const { conferenceId } = meeting;
  const read = async () => {
    const { conclusionsDocument } = await readNode(
      chair,
      conferenceId,
      "Conference",
      "conclusionsDocument { version }",
    );
    return { expectedVersion: conclusionsDocument?.version ?? 0 };
  };
  const arrange = async (client) => {
    const draft = { conferenceId, recommendationIds: [], preamble: [{ locale: "EN", text: words() }] };
    await change(client, "arrangeConclusions", { ...draft, ...(await read()) });
  };
  await arrange(chair);
  await checkGuard("publishConclusions", { by: chair, input: { conferenceId }, read, alter: () => arrange(colleague) });
});

it("has a case for each mutation with an optional guard", () => {
  const isGuard = ({ name, type }) => /^(expected(?!Mode)|wordingHash|seen|from$)/.test(name) && !/!$/.test(type);
  const guarded = Object.values(publishedSchema.getMutationType().getFields())
    .filter(({ args }) => Object.values(args[0]?.type.ofType.getFields() ?? {}).some(isGuard))
    .map(({ name }) => name);
  const tested = [...Object.keys(STEPS), ...Object.keys(REPLACEMENTS), "publishConclusions"];
  expect(guarded.filter((name) => !tested.includes(name))).toEqual([]);
});
