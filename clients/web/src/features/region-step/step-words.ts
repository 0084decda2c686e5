import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { turnoutSentence } from "../../parts/ballot/turnout.js";
import { expectedIn, isObjected, isOnWholeText, type RunningBallot } from "./ballot-end.js";
import type { Change, Note, RegionStep } from "./region-step.js";

/** The most characters of a wording that a button quotes. */
const FITS_BUTTON = 24;

/** Returns the label of a step's button. It ends with "…" if the step asks first. */
export const labelOf = (step: RegionStep, isWaiting: boolean, asks = asksFirst(step)): string =>
  verbOf(step, isWaiting) + (asks ? " …" : "");

/** Whether a step decides on a whole text, or cuts a vote or a ranking short. */
export function asksFirst(step: RegionStep): boolean {
  if (step.kind === "closeRanking") return step.answerCount === 0 || step.answerCount < step.expectedCount;
  if (step.kind !== "end") return false;
  return step.isEarly === true || step.ballots.some((ballot) => ballot.state !== "CLOSED" && isOnWholeText(ballot));
}

function verbOf(step: RegionStep, isWaiting: boolean): string {
  switch (step.kind) {
    case "open":
    case "resume":
    case "takeUp":
      return t(`regionStep.do.${step.kind}`);
    case "ask":
      if (step.isAgain) return t("regionStep.do.askAgain");
      return t(isWaiting ? "board.step.askForPriorities" : "regionStep.do.askNow");
    case "closeRanking":
      return t(isWaiting ? "board.closeRanking" : "regionStep.do.closeRankingNow");
    case "agree":
      return t("drafting.step.agree", { change: nameOfChange(step.change) });
    case "voteOnChange": {
      const key = step.terms.mode === "CONSENSUS" ? "drafting.step.consensus" : "drafting.step.vote";
      return t(key, { change: nameOfChange(step.change) });
    }
    case "voteOnTexts": {
      const isConsensus = step.questions.every(({ terms }) => terms.mode === "CONSENSUS");
      return t(isConsensus ? "regionStep.do.consensus" : "regionStep.do.vote", { count: step.questions.length });
    }
    case "end": {
      const open = step.ballots.filter(({ state }) => state !== "CLOSED");
      if (open.length === 0) return t("steps.announce");
      const isConsensus = open.every(({ mode }) => mode === "CONSENSUS");
      return isConsensus ? t("close.adopt") : t("regionStep.do.close", { count: open.length });
    }
  }
}

/** Returns the button for a note that holds up a vote, with its place on the chair's page of the region; null for other notes. */
export function wayOutOf(note: Note): { readonly label: string; readonly path: string } | null {
  if (note.kind === "withoutVote") return { label: t("obstacle.why"), path: "?step=vote" };
  if (!("textId" in note)) return null;
  const label = t(note.kind === "references" ? "obstacle.references.do" : "obstacle.proposals.do");
  return { label, path: `/text/${note.textId}` };
}

export function sentenceOf(note: Note): string {
  switch (note.kind) {
    case "fresh":
    case "unopposed":
    case "contested":
      return t(`regionStep.note.${note.kind}`, { change: whoseChange(note.change) });
    case "opposed":
      return t("regionStep.note.opposed", { change: whoseChange(note.change), count: note.change.opponentIds.length });
    case "sponsors":
      return t("obstacle.sponsors", { has: note.has, required: note.required });
    case "secret":
      return note.sentence;
    case "languages":
      return t("obstacle.languages", { languages: list(note.languages.map((code) => enumLabel("language", code))) });
    default:
      return t(`regionStep.note.${note.kind}`, "count" in note ? { count: note.count } : {});
  }
}

/** Returns what a ballot is about, in a few words. */
export const subjectOf = (ballot: RunningBallot): string =>
  ballot.motion
    ? ballot.question
    : t(ballot.amendment ? "wall.change" : "wall.adopt", { title: ballot.recommendation.title });

/** Returns how far a ballot is. */
export function progressOf(ballot: RunningBallot): string {
  const { mode, turnout } = ballot;
  if (isObjected(ballot)) return t("outcome.NO_CONSENSUS");
  if (!turnout) return t("glance.result");
  if (mode === "CONSENSUS") return t("consensus.objections", { count: 0 });
  const { voted, eligible } = turnout;
  return turnoutSentence({ voted, expected: expectedIn(turnout), isRounded: mode === "SECRET" && voted < eligible });
}

export const piecesOf = ({ pieces, inLanguage }: Pick<Change, "pieces" | "inLanguage">): Change["pieces"] =>
  inLanguage?.pieces ?? pieces;

/** Returns the new words if they are short and all that changes, or else who proposed them. */
function nameOfChange(change: Change): string {
  const edits = piecesOf(change).filter(({ op }) => op !== "EQUAL");
  const inserted = edits.filter(({ op }) => op === "INSERT");
  const isOnePlace = inserted.length === 1 && edits.length <= 2;
  const words = isOnePlace ? inserted[0]!.text.trim() : "";
  return words !== "" && words.length <= FITS_BUTTON ? t("drafting.quoted", { words }) : whoseChange(change);
}

const whoseChange = ({ proposedBy: { isChair, name } }: Change): string =>
  isChair ? t("drafting.chairsChange") : t("drafting.changeOf", { name });
