import {
  StepAgreeAmendmentDocument,
  StepCloseRankingDocument,
  StepOpenBallotDocument,
  StepOpenRankingDocument,
  StepOpenRegionDocument,
  StepResumeRegionDocument,
  StepTakeUpItemDocument,
} from "../../api/generated/region-step.js";
import type { Outcome } from "../../parts/forms/action.js";
import type { Send } from "../../parts/forms/use-send.js";
import { endBallot, inTurn, openingKey } from "../chair/several-ballots.js";
import type { Terms } from "../chair/usual-terms.js";
import type { Change, RegionStep, Text } from "./region-step.js";

type Sent = Promise<Outcome<unknown>>;

/**
 * Sends the mutations of a step, and returns the first that has failed. One that fails stops no other text or ballot. The key of
 * what creates something follows from the state that the user saw, so a second press creates nothing more.
 */
export function sendStep(send: Send, step: RegionStep): Sent {
  switch (step.kind) {
    case "open":
      return send(StepOpenRegionDocument, { input: { roundTableId: step.roundTableId } }).then((outcome) =>
        outcome.kind === "done" ? sendStep(send, { kind: "takeUp", agendaItemId: step.agendaItemId }) : outcome,
      );
    case "resume":
      return send(StepResumeRegionDocument, { input: { roundTableId: step.roundTableId } });
    case "takeUp":
      return send(StepTakeUpItemDocument, { input: { agendaItemId: step.agendaItemId } });
    case "ask": {
      const { breakoutId, lastRankingId } = step;
      const idempotencyKey = `ranking after ${lastRankingId ?? breakoutId}`;
      return send(StepOpenRankingDocument, { input: { breakoutId, includesIdeas: true, idempotencyKey } });
    }
    case "closeRanking":
      return send(StepCloseRankingDocument, { input: { rankingId: step.rankingId } });
    case "agree": {
      const { id: amendmentId, wordingHash } = step.change;
      return send(StepAgreeAmendmentDocument, { input: { amendmentId, wordingHash, ...seenIn(step.text) } });
    }
    case "voteOnChange":
      return openBallot(send, step.text, step.change, step.terms);
    case "voteOnTexts":
      return inTurn(step.questions, ({ text, terms }) => openBallot(send, text, null, terms));
    case "end":
      return inTurn(step.ballots, (ballot) => endBallot(send, ballot));
  }
}

const seenIn = ({ id, ballots, currentVersion }: Text) => ({
  expectedVersion: currentVersion.number,
  idempotencyKey: openingKey(id, ballots.length),
});

function openBallot(send: Send, text: Text, change: Change | null, terms: Terms): Sent {
  const { mode, majority: majorityName = null, tallyVisibility } = terms;
  const subject = {
    recommendationId: text.id,
    amendmentId: change?.id ?? null,
    wordingHash: change?.wordingHash ?? null,
  };
  const input = { ...subject, mode, majorityName, tallyVisibility, ...seenIn(text) };
  return send(StepOpenBallotDocument, { input });
}
