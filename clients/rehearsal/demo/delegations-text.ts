import { textIn } from "../phrases.js";
import { type Activity, action, type Action, inTurn, type Member, otherLanguages, type Scene } from "./scene.js";
import { type Demand, type PartText, REPLY, says, textTitled, withWords, wordingOf } from "./script.js";
import {
  asRead,
  type Amendment,
  isObjected,
  isOpen,
  isUndecided,
  type Item,
  nodesOf,
  operativeOf,
  type Text,
} from "./state.js";

const SPONSOR_COUNT = 4;

/** Returns what the delegations do with the texts of the item: they propose, sponsor, comment, amend and take positions. */
export function textActivities(scene: Scene): Activity[] {
  const { item, cast } = scene;
  if (!item) return [];
  const texts = item.recommendations.filter(isUndecided);
  // The texts that the regions have sent to the plenary are already negotiated.
  const isReportBack = item.regionalItems.length > 0;
  return [
    { name: "proposal", seconds: 1, after: 8, actions: isReportBack ? [] : proposeText(scene, item) },
    { name: "sponsors", seconds: 0.7, actions: isReportBack ? [] : texts.flatMap((text) => sponsor(scene, text)) },
    {
      name: "changes",
      seconds: 1,
      // After an objection, the change is there before a visitor in the chair is asked to write one.
      after: isReportBack ? 0 : 4,
      actions: texts.flatMap((text) => askForChange(scene, text, isReportBack)),
    },
    { name: "replies", seconds: 1, actions: item.recommendations.flatMap((text) => answerComments(scene, text)) },
    { name: "positions", seconds: 5 / cast.length, actions: texts.flatMap((text) => takePositions(scene, text)) },
  ];
}

/** Returns the delegation that asks for changes. The first one of the cast proposes the text. */
export const moverOf = ({ cast }: Scene): Member => cast[1]!;

/** Returns the delegations that are against an amendment. Nobody is against that of a visitor. */
export function opponentsOf(scene: Scene, { id, proposedBy, text }: Amendment): Set<Member> {
  const share = wordingOf(scene.parts, text)?.opposition ?? 0;
  const others = inTurn(scene, `against ${id}`).filter(({ delegationId }) => delegationId !== proposedBy.id);
  return new Set(others.slice(0, Math.round(others.length * share)));
}

/** The text follows the priorities, unless the plan of the split has none. */
function proposeText(scene: Scene, { id: agendaItemId, breakout, recommendations }: Item): Action[] {
  const { simulation, part, locale, cast } = scene;
  if (!breakout || recommendations.some(({ proposedBy }) => proposedBy.id === cast[0]!.delegationId)) return [];
  const { isOpen, ranking, plan, topics } = breakout;
  if (isOpen && (ranking?.isOpen !== false || plan?.textMinutes === null)) return [];
  const wordings = [part.text.preamble, withWords(part.text, part.text.proposed)];
  const proposal = {
    agendaItemId,
    locale,
    topicId: topics.find(({ title }) => says(part.ideas[0]!.body, title))?.id,
    title: textIn(part.text.title, locale),
    paragraphs: wordings.map((words, index) => ({
      kind: index === 0 ? "PREAMBULAR" : "OPERATIVE",
      text: textIn(words, locale),
    })),
  };
  const run = async (): Promise<unknown> => {
    type Found = { recommendation: Text };
    const proposed = await simulation.mutate<Found>(cast[0]!.head, "ProposeRecommendation", proposal);
    if (!proposed) return null;
    const recommendationId = proposed.recommendation.id;
    const secretariat = simulation.person("secretariat");
    const found = await simulation.query<Found>(secretariat, "ParagraphsToDiscuss", { recommendationId });
    for (const [other, title] of found ? otherLanguages(part.text.title, locale) : []) {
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

function sponsor(scene: Scene, text: Text): Action[] {
  const { sponsors, ballots } = text;
  if (ballots.length > 0) return [];
  const sponsorIds = new Set(sponsors.map(({ delegation }) => delegation.id));
  return scene.cast
    .slice(-SPONSOR_COUNT)
    .filter(({ delegationId }) => !sponsorIds.has(delegationId))
    .map(({ head }) => action(scene, head, "SponsorRecommendation", asRead(text)));
}

/** A change comes before the region's vote, or after the objection in the plenary. */
function askForChange(scene: Scene, text: Text, isReportBack: boolean): Action[] {
  const prepared = textTitled(scene.parts, text.title);
  const demand = isReportBack ? prepared?.objection : prepared?.change;
  const isDue = isReportBack ? isObjected(text) : text.ballots.length === 0;
  const isMade = text.amendments.some(({ proposedBy }) => proposedBy.id === moverOf(scene).delegationId);
  if (!demand || !isDue || isMade || text.currentVersion.number > 1) return [];
  return [{ key: `change ${text.id}`, run: () => proposeChange(scene, text, prepared!, demand) }];
}

async function proposeChange(scene: Scene, text: Text, prepared: PartText, demand: Demand): Promise<unknown> {
  const { simulation } = scene;
  const { head, locale } = moverOf(scene);
  const { originalLocale } = text.currentVersion;
  const place = { recommendationId: text.id, paragraphId: operativeOf(text) };
  // The playground follows the meeting as an observer, and reads only public comments.
  const comment = { ...place, locale, body: textIn(demand.reason, locale), audience: "PUBLIC" };
  await simulation.mutate(head, "CommentOnParagraph", comment);
  const wording = withWords(prepared, demand);
  const change = { ...place, expectedVersion: 1, kind: "REPLACE", text: textIn(wording, originalLocale) };
  const proposed = await simulation.mutate<{ amendment: { id: string } }>(head, "ProposeAmendment", change);
  for (const [other, words] of proposed ? otherLanguages(wording, originalLocale) : []) {
    const input = { amendmentId: proposed!.amendment.id, locale: other, text: words };
    await simulation.mutate(simulation.person("secretariat"), "FileAmendmentTranslation", input);
  }
  return proposed;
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

/** The room answers each amendment, except the other figure of a merged text: on that one it votes. */
function takePositions(scene: Scene, { amendments }: Text): Action[] {
  const isOtherFigure = ({ text }: Amendment): boolean =>
    scene.parts.some((part) => part.text.isTwin && part.text.proposed === wordingOf(scene.parts, text));
  const due = amendments.filter((amendment) => isOpen(amendment) && !isOtherFigure(amendment));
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
