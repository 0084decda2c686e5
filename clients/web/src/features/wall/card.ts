import type { LiveRegionSubscription } from "../../api/generated/types.js";
import { type Stage, STAGES } from "../chair/stage.js";

export type Region = LiveRegionSubscription["table"];
type Text = NonNullable<Region["item"]>["recommendations"][number];
export type Ideas = NonNullable<NonNullable<Region["ideas"]>["breakout"]>;
type Topics = NonNullable<NonNullable<Region["ranking"]>["breakout"]>;
export type Comment = NonNullable<Region["comments"]>["recommendations"][number]["comments"]["nodes"][number];
export type Ballot = Region["ballots"]["nodes"][number];

/** The paragraph that a card quotes. `number` is set while the room is at it. */
export interface Quote {
  readonly title: string;
  readonly number: string | null;
  readonly words: string;
}

/** What a card of the wall shows. */
export type Card =
  | { readonly kind: "idle" }
  | { readonly kind: "ideas"; readonly ideas: Ideas }
  | { readonly kind: "ranking"; readonly ranking: NonNullable<Topics["ranking"]>; readonly topics: Topics["topics"] }
  | { readonly kind: "text"; readonly quote: Quote; readonly comments: readonly Comment[] }
  | {
      readonly kind: "vote";
      readonly ballot: Ballot;
      /** Undefined once the ballot is closed. */
      readonly votes: Region["openBallots"][number] | undefined;
      readonly quote: Quote | null;
    }
  | { readonly kind: "result"; readonly text: Text; readonly ballot: Ballot | undefined; readonly quote: Quote };

/** Returns what a region is doing, in the order in which its own screens show things. */
export function cardOf(region: Region, isSplit: boolean): Card {
  const texts = region.item?.recommendations ?? [];
  const ideas = region.ideas?.breakout;
  const { ranking, report, topics = [] } = region.ranking?.breakout ?? {};
  const [ballot] = region.ballots.nodes;
  const voted = texts.find(({ id }) => id === ballot?.recommendation.id);
  if (ballot && ["OPEN", "LOCKING", "CLOSED"].includes(ballot.state)) {
    const votes = region.openBallots.find(({ id }) => id === ballot.id);
    return { kind: "vote", ballot, votes, quote: voted ? quoteOf(voted) : null };
  }
  const undecided = texts.filter(({ state }) => state === "PROPOSED" || state === "UNDER_CONSIDERATION");
  const focused = undecided.find(({ id }) => id === region.focus?.recommendation.id);
  if (focused) return textCard(region, focused, true);
  if (ranking?.isOpen) return { kind: "ranking", ranking, topics };
  const waiting = undecided.find(({ state }) => state === "UNDER_CONSIDERATION") ?? undecided[0];
  if (waiting) {
    const card = textCard(region, waiting, false);
    // Until the room discusses the text, the newest contribution decides. Ids grow with time.
    const ideaId = (ideas?.isOpen && !ranking && ideas.ideas.nodes.at(-1)?.id) || "";
    return [waiting, ...card.comments].every(({ id }) => id < ideaId) ? { kind: "ideas", ideas: ideas! } : card;
  }
  // When an item is split again, what the first return took to the plenary must not hide the new work.
  const decided = texts.filter(({ state }) => !isSplit || state !== "FORWARDED");
  const last = decided.find((text) => text === voted) ?? decided.at(-1);
  if (last) {
    const isOnWhole = last === voted && ballot?.state === "DECLARED" && !ballot.amendment && !ballot.motion;
    return { kind: "result", text: last, ballot: isOnWhole ? ballot : undefined, quote: quoteOf(last) };
  }
  const isOvertaken =
    isSplit && ranking && report && ranking.id < report.id && report.id < (ideas?.ideas.nodes.at(-1)?.id ?? "");
  if (ranking && !isOvertaken) return { kind: "ranking", ranking, topics };
  return ideas ? { kind: "ideas", ideas } : { kind: "idle" };
}

/** Returns how many delegations have voted or can. Absent ones are not awaited. */
export const expectedIn = ({ turnout }: Region["openBallots"][number]): number =>
  Math.max(turnout.voted, turnout.present);

/** A vote on a change belongs to the step of the text. */
export function stageOfCard(card: Card): Stage | null {
  if (card.kind === "vote") return card.ballot.amendment ? "text" : "vote";
  return ({ idle: null, ideas: "ideas", ranking: "priorities", text: "text", result: "vote" } as const)[card.kind];
}

/** Returns the steps that have a result. One that was skipped has none. */
export function finishedStagesOf(card: Card, region: Region): Stage[] {
  const stage = stageOfCard(card);
  const isFinished: Record<Stage, boolean> = {
    ideas: stage !== "ideas" && Boolean(region.ideas?.breakout?.ideaCount),
    priorities: region.ranking?.breakout?.ranking?.isOpen === false,
    text: stage === "vote",
    vote: card.kind === "result",
  };
  return STAGES.filter((candidate) => isFinished[candidate]);
}

/** While the room is at a paragraph, comments on other paragraphs are left out. */
function textCard(region: Region, text: Text, isFocused: boolean): Extract<Card, { kind: "text" }> {
  const { paragraphId, recommendation } = (isFocused && region.focus) || {};
  const { correctedParagraphs: paragraphs = [], original = [] } = recommendation?.currentVersion ?? {};
  const place = paragraphs.findIndex((paragraph) => paragraph.paragraphId === paragraphId);
  const paragraph = paragraphs[place];
  const quote = paragraph
    ? { title: text.title, number: paragraph.number, words: paragraph.text ?? original[place]?.text ?? "" }
    : quoteOf(text);
  const all = region.comments?.recommendations.find(({ id }) => id === text.id)?.comments.nodes;
  const comments = (all ?? []).filter(
    (comment) => comment.body !== null && (!paragraph || !comment.paragraphId || comment.paragraphId === paragraphId),
  );
  return { kind: "text", quote, comments: comments.toReversed() };
}

/** The first operative paragraph says more than the preamble. One that is not translated is quoted in the original. */
function quoteOf({ title, currentVersion: { correctedParagraphs: paragraphs, original } }: Text): Quote {
  const place = Math.max(
    0,
    paragraphs.findIndex(({ kind }) => kind === "OPERATIVE"),
  );
  return { title, number: null, words: paragraphs[place]?.text ?? original[place]?.text ?? "" };
}
