import type { CardCommentFragment as Comment, LiveRegionSubscription } from "../../api/generated/types.js";
import { type Stage, STAGES } from "../chair/stage.js";
import { isOnWholeText, runningIn } from "../region-step/ballot-end.js";
import type { Change, RegionStep } from "../region-step/region-step.js";
import { currentTexts, isUndecided } from "../region-step/region-texts.js";

export type Region = LiveRegionSubscription["table"];
export type Text = NonNullable<Region["texts"]>["recommendations"][number];
export type Breakout = NonNullable<NonNullable<Region["plan"]>["breakout"]>;
type Ideas = NonNullable<NonNullable<Region["ideas"]>["breakout"]>;
type Topics = NonNullable<NonNullable<Region["ranking"]>["breakout"]>;
type Ballot = ReturnType<typeof runningIn<Region["ballots"]["nodes"][number]>>[number];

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
  | { readonly kind: "texts"; readonly texts: readonly Text[] }
  | { readonly kind: "change"; readonly title: string; readonly change: Change }
  | {
      readonly kind: "vote";
      readonly ballot: Ballot;
      readonly tally: Region["openBallots"][number]["tally"];
      readonly quote: Quote | null;
    }
  | { readonly kind: "votes"; readonly ballots: readonly Ballot[] }
  | {
      readonly kind: "result";
      readonly text: Text;
      readonly decision: Text["ballots"][number]["decision"];
      readonly quote: Quote;
    }
  | { readonly kind: "results"; readonly texts: readonly Text[] };

/** Returns what a region is doing, in the order in which its own screens show things. It shows what its `step` acts on. */
export function cardOf(region: Region, isSplit: boolean, step: RegionStep | null = null): Card {
  const texts = region.texts?.recommendations ?? [];
  const ideas = region.ideas?.breakout;
  const { ranking, report, topics = [] } = region.ranking?.breakout ?? {};
  if (region.ballots.nodes.length > 0) return voteCard(region);
  if (step && "change" in step) return { kind: "change", title: step.text.title, change: step.change };
  if (step?.kind === "ask") return { kind: "ideas", ideas: ideas! };
  const undecided = texts.filter(isUndecided);
  const focused = undecided.find(({ id }) => id === region.focus?.recommendation.id);
  if (ranking?.isOpen && (!focused || step)) return { kind: "ranking", ranking, topics };
  if (focused) return textCard(region, focused, true);
  if (undecided.length > 1 && isSplit) return { kind: "texts", texts: undecided };
  const waiting = undecided.find(({ state }) => state === "UNDER_CONSIDERATION") ?? undecided[0];
  if (waiting) {
    const card = textCard(region, waiting, false);
    // Until the room discusses the text, the newest contribution decides. Ids grow with time.
    const ideaId = (!step && region.plan?.breakout?.isOpen && !ranking && ideas?.ideas.nodes.at(-1)?.id) || "";
    return [waiting, ...card.comments].every(({ id }) => id < ideaId) ? { kind: "ideas", ideas: ideas! } : card;
  }
  const decided = isSplit ? currentTexts(texts, ranking?.id) : texts;
  if (decided.length > 0) return decided.length > 1 ? { kind: "results", texts: decided } : resultCard(decided[0]!);
  const isOvertaken =
    region.plan?.breakout?.plannedStep === "IDEAS" ||
    (isSplit && ranking && report && ranking.id < report.id && report.id < (ideas?.ideas.nodes.at(-1)?.id ?? ""));
  if (ranking && !isOvertaken) return { kind: "ranking", ranking, topics };
  return ideas ? { kind: "ideas", ideas } : { kind: "idle" };
}

export interface Pace {
  readonly stage: Stage;
  readonly isCurrent: boolean;
  /** Whether it has a result. One that was skipped has none. */
  readonly isFinished: boolean;
}

/** Returns the steps of a region. A plan without a text has only two, unless somebody proposes one all the same. */
export function paceOf(card: Card, region: Region): Pace[] {
  const { plan, plannedStep } = region.plan?.breakout ?? {};
  const current = card.kind === "ranking" && plannedStep === "TEXT" ? "text" : stageOf(card);
  const isFinished: Record<Stage, boolean> = {
    ideas: current !== "ideas" && Boolean(region.ideas?.breakout?.ideaCount),
    priorities: plannedStep !== "IDEAS" && region.ranking?.breakout?.ranking?.isOpen === false,
    text: current === "vote",
    vote: card.kind === "result" || card.kind === "results",
  };
  const isShort = plan && plan.textMinutes === null && current !== "text" && current !== "vote";
  return STAGES.slice(0, isShort ? 2 : undefined).map((stage) => ({
    stage,
    isCurrent: stage === current,
    isFinished: isFinished[stage],
  }));
}

/** A vote on a change belongs to the step of the text. */
function stageOf(card: Card): Stage | null {
  switch (card.kind) {
    case "idle":
      return null;
    case "ideas":
      return "ideas";
    case "ranking":
      return "priorities";
    case "text":
    case "texts":
    case "change":
      return "text";
    case "vote":
      return card.ballot.amendment ? "text" : "vote";
    case "votes":
      return card.ballots.some(isOnWholeText) ? "vote" : "text";
    case "result":
    case "results":
      return "vote";
  }
}

function voteCard(region: Region): Card {
  const ballots = runningIn(region);
  if (ballots.length > 1) return { kind: "votes", ballots };
  const ballot = ballots[0]!;
  const text = region.texts?.recommendations.find(({ id }) => id === ballot.recommendation.id);
  const tally = region.openBallots.find(({ id }) => id === ballot.id)?.tally ?? null;
  return { kind: "vote", ballot, tally, quote: text ? quoteOf(text) : null };
}

/** A text that a motion has set aside has no decision of its own. */
function resultCard(text: Text): Card {
  const last = text.ballots.findLast(({ state, amendment, motion }) => state === "DECLARED" && !amendment && !motion);
  return {
    kind: "result",
    text,
    decision: (text.state !== "DEFERRED" && last?.decision) || null,
    quote: quoteOf(text),
  };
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
  const all = isFocused
    ? region.focusComments?.latestComments
    : region.comments?.recommendations.find(({ id }) => id === text.id)?.comments.nodes;
  return { kind: "text", quote, comments: (all ?? []).filter(({ body }) => body !== null).toReversed() };
}

/** The first operative paragraph says more than the preamble. One that is not translated is quoted in the original. */
function quoteOf({ title, currentVersion: { correctedParagraphs: paragraphs, original } }: Text): Quote {
  const place = Math.max(
    0,
    paragraphs.findIndex(({ kind }) => kind === "OPERATIVE"),
  );
  return { title, number: null, words: paragraphs[place]?.text ?? original[place]?.text ?? "" };
}
