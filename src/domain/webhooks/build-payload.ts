import type { EntityManager } from "typeorm";
import { Ballot } from "../ballot/ballot.entity.js";
import { Decision } from "../ballot/decision.entity.js";
import { tallyOf } from "../ballot/proof.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { WebhookEventType } from "./webhook.enums.js";
import { resultOf } from "../ballot/motion.rules.js";

/** What a payload needs of an event in the event log. */
export interface SourceEvent {
  readonly kind: WebhookEventType;
  readonly at: Date;
  readonly seq: number;
  readonly roundTableId: string;
  readonly ballotId: string | null;
}

/**
 * Returns the body of the request for an event. It lists every field by name, so that new columns are never sent by mistake.
 * Add only what an observer of the round table may see when the event happens, and nothing that changes afterwards: the rows
 * can be read much later. docs/api/webhooks.md describes the result.
 */
export async function buildPayload(
  tx: EntityManager,
  { kind, at, seq, roundTableId, ballotId }: SourceEvent,
): Promise<string> {
  const roundTable = await tx.findOneByOrFail(RoundTable, { id: roundTableId });
  const { id, conferenceId, code, title, titleTranslations } = roundTable;
  const ballot = ballotId ? await tx.findOneByOrFail(Ballot, { id: ballotId }) : null;
  return JSON.stringify({
    type: kind.toLowerCase().replace(/^(round_table|[a-z]+)_/, "$1."),
    timestamp: at.toISOString(),
    data: {
      conferenceId,
      seq,
      roundTable: { id, kind: roundTable.kind, code, title, titleTranslations },
      ballot: ballot?.motionId === null ? ballotOf(ballot) : undefined,
      motion: ballot?.motionId ? motionOf(ballot) : undefined,
      result: kind === WebhookEventType.MOTION_DECLARED ? await readResult(tx, ballot!) : undefined,
      decision: kind === WebhookEventType.DECISION_DECLARED ? await readDecision(tx, ballotId!) : undefined,
    },
  });
}

function motionOf(ballot: Ballot): object {
  const { motionId: id, motionKind: kind, motionParagraphIds: paragraphIds } = ballot;
  const { question, questionTranslations, mode, majority, recommendationId } = ballot;
  return { id, kind, question, questionTranslations, mode, majority, recommendationId, paragraphIds };
}

async function readResult(tx: EntityManager, { id, motionKind, mode }: Ballot): Promise<object> {
  const decision = await tx.findOneByOrFail(Decision, { ballotId: id });
  return { outcome: resultOf(motionKind!, mode, decision.outcome), tally: tallyOf(decision) };
}

function ballotOf(ballot: Ballot): object {
  const { id, question, questionTranslations, mode, majority, round, recommendationId, amendmentId } = ballot;
  return { id, question, questionTranslations, mode, majority, round, recommendationId, amendmentId };
}

async function readDecision(tx: EntityManager, ballotId: string): Promise<object> {
  const decision = await tx.findOneByOrFail(Decision, { ballotId });
  return { outcome: decision.outcome, tally: tallyOf(decision), explanation: decision.explanation };
}
