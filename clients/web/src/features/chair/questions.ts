/** What the round table can vote on, and what stands in the way. It follows the checks with which the server opens a ballot. */
import { openAmendments } from "../../parts/text/voting-order.js";
import { countBallots, QUOTAS } from "../limits/limits.js";
import type { RoundTable, Text, TextDetails } from "./types.js";

export type Subject = "AMENDMENT" | "TEXT" | "MOTION";

/** Why the server would refuse a step, although it is the next one. */
export type Obstacle =
  | "conference"
  | "ballots"
  | "draftingGroup"
  | "credentials"
  | "quorum"
  | "sponsors"
  | "operative"
  | "proposals"
  | "references"
  | "languages";

/** Returns what comes next on a text. "AGAIN": the last vote on that had no quorum, or the rules allow another round. */
export function questionOn(text: TextDetails): "AGAIN" | "AMENDMENT" | "TEXT" | null {
  if (!isUndecided(text) && text.state !== "NOT_ADOPTED") return null;
  const [amendment] = openAmendments(text);
  const repeated = ballotToRepeat(text, amendment?.id ?? null);
  if (!isUndecided(text)) return repeated?.allowsAnotherRound ? "AGAIN" : null;
  return repeated ? "AGAIN" : amendment ? "AMENDMENT" : "TEXT";
}

/** The last ballot on the text or the amendment, if the rules allow another round or it had no quorum. */
export function ballotToRepeat(
  text: TextDetails,
  amendmentId: string | null,
): TextDetails["ballots"][number] | undefined {
  const last = text.ballots.findLast(
    ({ amendment, motion, state }) => !motion && (amendment?.id ?? null) === amendmentId && state !== "CANCELLED",
  );
  if (last?.isAgreement) return undefined;
  return last?.allowsAnotherRound || last?.decision?.outcome === "NO_QUORUM" ? last : undefined;
}

interface TextToVoteOn extends Pick<TextDetails, "isChairsText" | "draftingGroups" | "state"> {
  readonly sponsors: readonly object[];
  readonly waitingProposals: readonly object[];
  readonly currentVersion: {
    readonly shiftedReferences: readonly object[];
    readonly languages: readonly Pick<TextDetails["currentVersion"]["languages"][number], "locale" | "conformity">[];
    /** Without them, only the server finds that a text has no operative paragraph. */
    readonly paragraphs?: TextDetails["currentVersion"]["paragraphs"];
  };
}

export function obstacleToBallot(roundTable: RoundTable, text: TextToVoteOn, subject: Subject): Obstacle | null {
  const { ruleSet } = roundTable.conference;
  if (countBallots(roundTable) >= QUOTAS.ballots) return "ballots";
  if (isWithGroup(text)) return "draftingGroup";
  if (!roundTable.seats.some(({ delegation }) => delegation.mayVote)) return "credentials";
  if (ruleSet.quorum.at.includes("OPEN_BALLOT") && !roundTable.quorum.isMet) return "quorum";
  if (subject !== "TEXT") return null;
  if (text.waitingProposals.length > 0) return "proposals";
  if (!text.isChairsText && text.sponsors.length < ruleSet.minimumSponsors) return "sponsors";
  const { paragraphs } = text.currentVersion;
  if (paragraphs && !hasOperativeParagraph(paragraphs)) return "operative";
  if (isUndecided(text) && text.currentVersion.shiftedReferences.length > 0) return "references";
  return rulesOf(roundTable)?.hasLanguageGate && missingLanguages(text).length > 0 ? "languages" : null;
}

/** After a vote on the whole text, only another round can follow. */
export const takesMotions = (text: TextDetails): boolean =>
  isUndecided(text) &&
  !text.ballots.some(
    ({ amendment, motion, state, decision }) =>
      !amendment && !motion && state === "DECLARED" && decision?.outcome === "NOT_ADOPTED",
  );

export const isUndecided = ({ state }: Pick<Text, "state">): boolean =>
  state === "PROPOSED" || state === "UNDER_CONSIDERATION";

export const isWithGroup = ({ draftingGroups }: Pick<TextDetails, "draftingGroups">): boolean =>
  draftingGroups.some(({ returnedAt }) => returnedAt === null);

export const allowsConsensus = (roundTable: RoundTable): boolean =>
  rulesOf(roundTable)?.modes.includes("CONSENSUS") ?? false;

export const missingLanguages = ({ currentVersion }: TextToVoteOn): TextToVoteOn["currentVersion"]["languages"] =>
  currentVersion.languages.filter(({ conformity }) => conformity !== "ORIGINAL" && conformity !== "CONFORMED");

export const rulesOf = ({ conference, kind }: RoundTable) => conference.ruleSet.bodies.find((one) => one.kind === kind);

/** Headings and annexes do not count. */
function hasOperativeParagraph(paragraphs: TextDetails["currentVersion"]["paragraphs"]): boolean {
  const first = paragraphs.find(
    ({ kind, level }) => level === "ANNEX" || (kind === "OPERATIVE" && level !== "HEADING"),
  );
  return first !== undefined && first.level !== "ANNEX";
}

export const isAdopted = ({ state }: Pick<Text, "state">): boolean =>
  state === "ADOPTED" || state === "FORWARDED" || state === "ENDORSED";

/** Returns the majority that the rules prescribe for a vote on the text or an amendment. */
export function majorityFor(amendmentId: string | null, rules: ReturnType<typeof rulesOf>): string {
  const question = rules?.questions.find((one) => one.question === (amendmentId ? "AMENDMENT" : "RECOMMENDATION"));
  const names = [question?.majority, rules?.majority, ...(rules?.majorities ?? [])];
  return names.find((name) => name !== undefined && name !== "CONSENSUS") ?? "SIMPLE";
}
