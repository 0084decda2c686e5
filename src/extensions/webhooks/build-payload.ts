import type { EntityManager } from "typeorm";
import { shownExplanation, shownOutcome } from "../../domain/ballot/outcome.rules.js";
import type { Payload } from "../../event-log/declared-event.js";
import { Ballot } from "../../domain/ballot/ballot.entity.js";
import { Decision } from "../../domain/ballot/decisions/decision.entity.js";
import { tallyOf } from "../../domain/ballot/proof.js";
import { RoundTable } from "../../domain/round-table/round-table.entity.js";
import { type Change, CHANGES } from "./changes.js";
import type { WebhookEventType } from "./webhook.enums.js";
import { resultOf } from "../../domain/ballot/motion.rules.js";

/** What a payload needs of an event in the event log. */
export interface SourceEvent {
  readonly kind: WebhookEventType;
  readonly at: Date;
  readonly seq: number;
  /** The round table, or the conference. */
  readonly topicId: string;
  readonly payload: Payload & { readonly ballotId?: string };
}

/**
 * Returns the body of the request for an event. Every field is listed by name, so that new columns and keys are never sent by
 * mistake. docs/api/webhooks.md describes the result.
 */
export async function buildPayload(tx: EntityManager, conferenceId: string, event: SourceEvent): Promise<string> {
  const { kind, at, seq } = event;
  const change = CHANGES.get(kind);
  return JSON.stringify({
    type: kind.toLowerCase().replace(/^(round_tables?|[a-z]+)_/, "$1."),
    timestamp: at.toISOString(),
    data: { conferenceId, seq, ...(change ? idsOf(change, conferenceId, event) : await readProceeding(tx, event)) },
  });
}

function idsOf({ idKeys }: Change, conferenceId: string, { topicId, payload }: SourceEvent): object {
  return {
    roundTable: topicId === conferenceId ? null : { id: topicId },
    ...Object.fromEntries(idKeys.map((key) => [key, payload[key]])),
  };
}

/**
 * Add only what an observer of the round table may see when the event happens, and nothing that changes afterwards: the rows
 * can be read much later.
 */
async function readProceeding(tx: EntityManager, { kind, topicId, payload }: SourceEvent): Promise<object> {
  const roundTable = await tx.findOneByOrFail(RoundTable, { id: topicId });
  const { id, code, title, titleTranslations } = roundTable;
  const ballot = payload.ballotId ? await tx.findOneByOrFail(Ballot, { id: payload.ballotId }) : null;
  return {
    roundTable: { id, kind: roundTable.kind, code, title, titleTranslations },
    ballot: ballot?.motionId === null ? ballotOf(ballot) : undefined,
    motion: ballot?.motionId ? motionOf(ballot) : undefined,
    result: kind === "MOTION_DECLARED" ? await readResult(tx, ballot!) : undefined,
    decision: kind === "DECISION_DECLARED" ? await readDecision(tx, ballot!.id) : undefined,
  };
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
  return { outcome: shownOutcome(decision), tally: tallyOf(decision), explanation: shownExplanation(decision) };
}
