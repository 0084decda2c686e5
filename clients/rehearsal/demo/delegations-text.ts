import { textIn } from "../phrases.js";
import { type Activity, action, type Action, inTurn, type Member, otherLanguages, type Scene } from "./scene.js";
import { CHANGES, FIRST_WORDS, paragraphsOf, REMARKS, REPLY, withWords } from "./script.js";
import { type Amendment, isOpen, isUndecided, type Item, nodesOf, type Text } from "./state.js";

/** The places in the cast of those who write. The first delegation proposes the text. */
const FIRST_COMMENTER = 1;
const FIRST_MOVER = 1;
const SPONSOR_COUNT = 4;

/** Returns what the delegations do with the texts of the item: they propose, sponsor, comment, amend and take positions. */
export function textActivities(scene: Scene): Activity[] {
  const { item, cast } = scene;
  if (!item) return [];
  const texts = item.recommendations.filter(isUndecided);
  // The texts that the regions have sent to the plenary are already negotiated.
  const drafts = item.regionalItems.length > 0 ? [] : texts;
  const own = drafts.find(({ proposedBy }) => proposedBy.id === cast[0]!.delegationId);
  const isUntouched = own?.currentVersion.number === 1 && own.ballots.length === 0;
  const [remarks, changes] = isUntouched ? [postRemarks(scene, own), proposeChanges(scene, own)] : [[], []];
  const [early, writing] = scene.isChairedByVisitor ? [changes, remarks] : [[], [...remarks, ...changes]];
  return [
    { name: "proposal", seconds: 1, actions: proposeText(scene, item) },
    { name: "sponsors", seconds: 0.7, actions: drafts.flatMap((text) => sponsor(scene, text)) },
    { name: "early changes", seconds: 0.1, actions: early },
    { name: "writing", seconds: 1.6, actions: writing },
    { name: "replies", seconds: 1, actions: item.recommendations.flatMap((text) => answerComments(scene, text)) },
    { name: "positions", seconds: 4 / cast.length, actions: texts.flatMap((text) => takePositions(scene, text)) },
  ];
}

/** Returns the delegations that are against an amendment. Nobody is against that of a visitor. */
export function opponentsOf(scene: Scene, { id, proposedBy }: Amendment): Set<Member> {
  const place = scene.cast.findIndex(({ delegationId }) => delegationId === proposedBy.id);
  const share = place < 0 ? 0 : (CHANGES[place - FIRST_MOVER]?.opposition ?? 0);
  const others = inTurn(scene, `against ${id}`).filter(({ delegationId }) => delegationId !== proposedBy.id);
  return new Set(others.slice(0, Math.round(others.length * share)));
}

/** The text follows the breakout. A visitor who chairs finds it waiting after the ranking. */
function proposeText(scene: Scene, { id: agendaItemId, breakout, recommendations }: Item): Action[] {
  const { simulation, story, favourite, locale, cast } = scene;
  const isDue = breakout && (!breakout.isOpen || (breakout.ranking && scene.isChairedByVisitor));
  if (!isDue || recommendations.some(({ proposedBy }) => proposedBy.id === cast[0]!.delegationId)) return [];
  const wordings = paragraphsOf(story, favourite).map((paragraph, index) => withWords(paragraph, FIRST_WORDS[index]!));
  const run = async (): Promise<unknown> => {
    const proposed = await simulation.mutate<{ recommendation: { id: string } }>(
      cast[0]!.head,
      "ProposeRecommendation",
      {
        agendaItemId,
        locale,
        topicId: breakout.topics.find(({ title }) => title === favourite.title.en)?.id,
        title: textIn(favourite.text.title, locale),
        paragraphs: wordings.map((words, index) => ({
          kind: index === 0 ? "PREAMBULAR" : "OPERATIVE",
          text: textIn(words, locale),
        })),
      },
    );
    if (!proposed) return null;
    const recommendationId = proposed.recommendation.id;
    const secretariat = simulation.person("facilitator-plenary");
    const found = await simulation.query<{ recommendation: Text }>(secretariat, "ParagraphsToDiscuss", {
      recommendationId,
    });
    for (const [other, title] of found ? otherLanguages(favourite.text.title, locale) : []) {
      const paragraphs = found!.recommendation.currentVersion.paragraphs.map(({ paragraphId }, index) => ({
        paragraphId,
        text: textIn(wordings[index]!, other),
      }));
      const input = { recommendationId, expectedVersion: 1, locale: other, title, paragraphs, isConformed: true };
      await simulation.mutate(secretariat, "FileTranslation", input);
    }
    return proposed;
  };
  return [{ key: `text ${agendaItemId}`, run }];
}

function sponsor(scene: Scene, { id: recommendationId, sponsors, ballots }: Text): Action[] {
  if (ballots.length > 0) return [];
  const sponsorIds = new Set(sponsors.map(({ delegation }) => delegation.id));
  return scene.cast
    .slice(-SPONSOR_COUNT)
    .filter(({ delegationId }) => !sponsorIds.has(delegationId))
    .map(({ head }) => action(scene, head, "SponsorRecommendation", { recommendationId }));
}

function postRemarks(scene: Scene, { id: recommendationId, comments, currentVersion }: Text): Action[] {
  const { cast } = scene;
  const authorIds = new Set(nodesOf(comments).map(({ author }) => author.delegation?.id));
  return REMARKS.flatMap(({ paragraph, body }, index) => {
    const { delegationId, head, locale } = cast[FIRST_COMMENTER + index]!;
    const { paragraphId } = currentVersion.paragraphs[paragraph]!;
    // The playground follows the meeting as an observer, and reads only public comments.
    const input = { recommendationId, paragraphId, locale, body: textIn(body, locale), audience: "PUBLIC" };
    return authorIds.has(delegationId) ? [] : action(scene, head, "CommentOnParagraph", input);
  });
}

function proposeChanges(scene: Scene, { id: recommendationId, amendments, currentVersion }: Text): Action[] {
  const { simulation, story, favourite, cast } = scene;
  const { originalLocale, paragraphs } = currentVersion;
  return CHANGES.flatMap(({ paragraph, words }, index) => {
    const { delegationId, head } = cast[FIRST_MOVER + index]!;
    if (amendments.some(({ proposedBy }) => proposedBy.id === delegationId)) return [];
    const wording = withWords(paragraphsOf(story, favourite)[paragraph]!, words);
    const run = async (): Promise<unknown> => {
      const proposed = await simulation.mutate<{ amendment: { id: string } }>(head, "ProposeAmendment", {
        recommendationId,
        expectedVersion: 1,
        kind: "REPLACE",
        paragraphId: paragraphs[paragraph]!.paragraphId,
        text: textIn(wording, originalLocale),
      });
      for (const [locale, text] of proposed ? otherLanguages(wording, originalLocale) : []) {
        const input = { amendmentId: proposed!.amendment.id, locale, text };
        await simulation.mutate(simulation.person("facilitator-plenary"), "FileAmendmentTranslation", input);
      }
      return proposed;
    };
    return { key: `amendment ${recommendationId} ${index}`, run };
  });
}

/** Each comment that begins a thread finds support, and that of a visitor gets a reply too. */
function answerComments(scene: Scene, { id: recommendationId, comments }: Text): Action[] {
  const { cast } = scene;
  const { head: proposer, locale } = cast[0]!;
  const all = nodesOf(comments);
  return all.toReversed().flatMap(({ id, parentId, author, supportCount }) => {
    if (parentId !== null) return [];
    const isOfVisitor = !cast.some(({ delegationId }) => delegationId === author.delegation?.id);
    const needsReply = isOfVisitor && !all.some((other) => other.parentId === id);
    const reply = { recommendationId, parentId: id, locale, body: textIn(REPLY, locale) };
    const supporters = cast.slice(-2).slice(supportCount);
    return [
      ...(needsReply ? [action(scene, proposer, "CommentOnParagraph", reply)] : []),
      ...supporters.map(({ head }) => action(scene, head, "SupportComment", { commentId: id, isSupported: true })),
    ];
  });
}

/** The room answers the amendments to the paragraph on the screens, and those of visitors at once. */
function takePositions(scene: Scene, { amendments }: Text): Action[] {
  const { cast, focus } = scene;
  const isOfVisitor = ({ proposedBy }: Amendment): boolean =>
    !cast.some(({ delegationId }) => delegationId === proposedBy.id);
  const due = amendments
    .filter(isOpen)
    .filter((one) => isOfVisitor(one) || one.paragraph?.paragraphId === focus?.paragraphId);
  const turns = due.flatMap((amendment) => {
    const answeredIds = new Set([...amendment.supporterIds, ...amendment.opponentIds, amendment.proposedBy.id]);
    const opponents = opponentsOf(scene, amendment);
    return inTurn(scene, amendment.id).flatMap((member, turn) => {
      const { id: amendmentId, wordingHash } = amendment;
      const input = { amendmentId, wordingHash, stance: opponents.has(member) ? "OPPOSE" : "SUPPORT" };
      return answeredIds.has(member.delegationId)
        ? []
        : { turn, action: action(scene, member.head, "TakePosition", input) };
    });
  });
  return turns.sort((a, b) => a.turn - b.turn).map((one) => one.action);
}
