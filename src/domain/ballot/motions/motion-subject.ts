import type { EntityManager } from "typeorm";
import { requireDistinct } from "../../../platform/graphql/input.js";
import { canonicalJson } from "../../../platform/kernel/json.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { amendmentSymbol } from "../../recommendation/amendments/amendment.rules.js";
import { allChangesOf } from "../../recommendation/amendments/change.rules.js";
import { outcomesOfRevision } from "../../recommendation/amendments/adoption/outcomes.rules.js";
import { withTitle } from "../../recommendation/amendments/title.rules.js";
import { unsettledAmendments } from "../../recommendation/amendments/adoption/settle-amendments.js";
import type { Paragraph } from "../../recommendation/paragraphs.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { readCurrentText } from "../../recommendation/versions/text-versions.js";
import { refuseInput, refuseState } from "../../refusals.js";
import { requireSeatedMember } from "../../round-table/acting-delegation.js";
import type { Ballot } from "../ballot.entity.js";
import type { BallotSubject } from "../opening/ballot-subject.js";
import { hasOperativeParagraph } from "../opening/operative.rules.js";
import { hashOf } from "../proof.rules.js";
import { previousRound } from "../rounds.js";
import { questionOnNoAction, questionOnParagraphs } from "./motion-question.rules.js";
import { MotionKind } from "./motion.enums.js";
import { divide, MAX_SEPARATE_PARAGRAPHS } from "../motion.rules.js";
import { requireNoAmendmentUnderVote } from "../../recommendation/amendments/proposing/amendment-checks.js";

/** What the chair asks for. `paragraphIds` is empty unless it is a separate vote. */
export type MotionRequest = {
  readonly kind: MotionKind;
  readonly paragraphIds: readonly string[];
  readonly movedById: string | null;
};

/** Throws `InvalidInput` if the paragraphs do not fit the kind of motion. */
export function requireMotion(
  kind: MotionKind,
  given: readonly string[] | null | undefined,
): Omit<MotionRequest, "movedById"> {
  const paragraphIds = (given ?? []).map((id) => id.toLowerCase());
  if (kind === MotionKind.NO_ACTION && paragraphIds.length > 0)
    refuseInput("VALUES_CONFLICT", "paragraphIds", "paragraphIds is allowed only for a SEPARATE_VOTE.");
  if (kind === MotionKind.SEPARATE_VOTE && paragraphIds.length === 0)
    refuseInput("VALUE_MISSING", "paragraphIds", "Name at least one paragraph for the separate vote.");
  if (paragraphIds.length > MAX_SEPARATE_PARAGRAPHS)
    refuseInput(
      "VALUE_OUT_OF_RANGE",
      "paragraphIds",
      `A separate vote can name at most ${MAX_SEPARATE_PARAGRAPHS} paragraphs.`,
    );
  requireDistinct("paragraphIds", paragraphIds, "Name each paragraph only once.");
  return { kind, paragraphIds };
}

/** Returns a motion as the subject of a ballot. Throws a `Refusal` if it cannot be put to the vote now. */
export async function motionAsSubject(
  tx: EntityManager,
  recommendation: Recommendation,
  { kind, paragraphIds: chosen, movedById }: MotionRequest,
): Promise<BallotSubject & Pick<Ballot, "motionId" | "motionKind" | "motionParagraphIds" | "movedById">> {
  const { id, symbol, title, titleTranslations } = recommendation;
  if (movedById) await requireSeatedMember(tx, recommendation.roundTableId, movedById, "movedById");
  if (await previousRound(tx, id, null))
    refuseState("TEXT_PUT_TO_VOTE", recommendation, "The whole text was voted on. Only another round can follow.");
  await requireNoAmendmentUnderVote(tx, recommendation);
  const { version, paragraphs } = await readCurrentText(tx, recommendation);
  const separated = kind === MotionKind.SEPARATE_VOTE ? await separate(tx, recommendation, paragraphs, chosen) : null;
  const paragraphIds = separated && separated.map((one) => one.id);
  return {
    motionId: uuidv7(),
    motionKind: kind,
    motionParagraphIds: paragraphIds,
    movedById,
    versionNumber: version.number,
    versionHash: version.hash,
    warnings: [],
    subject: canonicalJson({ motion: kind, paragraphIds }),
    subjectHash: hashOf({ motion: kind, paragraphIds }),
    ...(separated
      ? questionOnParagraphs(symbol, paragraphs, separated)
      : questionOnNoAction(symbol, title, titleTranslations)),
  };
}

/**
 * Returns the paragraphs of a separate vote with their sub-paragraphs. Amendments that would lapse with them are decided
 * first, so a separate vote never ends an amendment, and its annulment has none to bring back.
 */
async function separate(
  tx: EntityManager,
  recommendation: Recommendation,
  paragraphs: readonly Paragraph[],
  chosen: readonly string[],
): Promise<Paragraph[]> {
  const known = new Set(paragraphs.map(({ id }) => id));
  const unknown = chosen.findIndex((id) => !known.has(id));
  if (unknown !== -1)
    refuseInput(
      "VALUE_INVALID",
      "paragraphIds",
      `Entry ${unknown + 1} of paragraphIds is not a paragraph of the current version of the text.`,
    );
  const { separated, remaining } = divide(paragraphs, chosen);
  const pending = await unsettledAmendments(tx, recommendation.id);
  const [before, after] = [paragraphs, remaining].map((one) => withTitle(one, recommendation.id, recommendation.title));
  const outcomes = outcomesOfRevision(before!, after!, pending.flatMap(allChangesOf), "KEPT");
  const isAffected = (number: number): boolean => (outcomes.get(number)?.effect ?? "REBASED") !== "REBASED";
  const affected = hasOperativeParagraph(remaining) ? pending.filter(({ number }) => isAffected(number)) : pending;
  if (affected.length > 0) {
    const symbols = affected.map(({ number }) => amendmentSymbol(recommendation.symbol, number)).join(", ");
    const message = `Amendments that depend on these paragraphs are decided first. Not settled yet: ${symbols}.`;
    refuseState("AMENDMENTS_PENDING", recommendation.state, message, affected);
  }
  return separated;
}
