import type { Context } from "../../../platform/graphql/context.js";
import type { Ballot } from "../../ballot/ballot.entity.js";
import { BallotMode } from "../../ballot/ballot.enums.js";
import { maySeeVotes } from "../../ballot/ballot.policy.js";
import { objectionsOf, reservationsOf } from "../../ballot/procedure/procedure.loaders.js";
import type { Ranking } from "../../breakout/rankings/ranking.entity.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import type { Intervention } from "../../speakers-list/intervention.entity.js";
import type { InterventionKind } from "../../speakers-list/speakers-list.enums.js";
import { loadEnteredBy, loadTypist, spokenEntriesOn } from "../../spoken-entries/spoken-entry.loaders.js";
import type { StrawPoll } from "../../straw-polls/straw-poll.entity.js";
import type { MessageKey, Wording } from "../wording.js";
import { delegationName, type TimedSentence } from "./sentence-parts.js";
import { spokenVotesOf } from "./summary-record.loaders.js";

const SPEECHES: Record<InterventionKind, MessageKey> = {
  STATEMENT: "record.statement",
  QUESTION: "record.question",
  POINT_OF_ORDER: "record.pointOfOrder",
  RIGHT_OF_REPLY: "record.reply",
  EXPLANATION_OF_VOTE_BEFORE: "record.explanation",
  EXPLANATION_OF_VOTE_AFTER: "record.explanation",
};

export async function speechSentence(context: Context, wording: Wording, source: Intervention): Promise<TimedSentence> {
  const { id, kind, delegationId, ruling, isUpheld } = source;
  const parts = [wording.text(SPEECHES[kind], { name: await delegationName(context, wording, delegationId) })];
  if (ruling !== null) parts.push(wording.text(isUpheld ? "record.upheld" : "record.notUpheld", { ruling }));
  const by = await loadEnteredBy(context, id, delegationId);
  if (by !== null) parts.push(wording.text("record.entered.FLOOR_REQUEST", { by }));
  return { source, text: parts.join(" "), at: source.startedAt ?? source.requestedAt };
}

export async function enteredSponsors(context: Context, wording: Wording, source: Recommendation): Promise<string[]> {
  const entries = await context.load(spokenEntriesOn, source.id);
  return Promise.all(
    entries.map(async (entry) => {
      const name = await delegationName(context, wording, entry.delegationId);
      const values = { name, symbol: source.symbol, by: await loadTypist(context, entry) };
      return wording.text("record.entered.SPONSORSHIP", values);
    }),
  );
}

/** Says who has entered answers. For priorities it names no delegation, because names may be hidden. */
export async function enteredAnswers(
  context: Context,
  wording: Wording,
  subject: Ranking | StrawPoll,
): Promise<string[]> {
  const entries = await context.load(spokenEntriesOn, subject.id);
  return Promise.all(
    [...new Set(entries.map(({ enteredById }) => enteredById))].map(async (typistId) => {
      const own = entries.filter(({ enteredById }) => enteredById === typistId);
      const by = await loadTypist(context, own[0]!);
      if ("breakoutId" in subject) return wording.text("record.entered.PRIORITIES", { by, count: own.length });
      const names = await Promise.all(own.map(({ delegationId }) => delegationName(context, wording, delegationId)));
      return wording.text("record.entered.STRAW_POLL_ANSWER", { by, names: wording.list(names) });
    }),
  );
}

/** It names no member of staff, because only staff may read who entered a vote. */
export async function enteredVotes(context: Context, wording: Wording, ballot: Ballot): Promise<string[]> {
  const votes = maySeeVotes("OBSERVER", ballot) ? await context.load(spokenVotesOf, ballot.id) : [];
  const names = await Promise.all(votes.map(({ delegationId }) => delegationName(context, wording, delegationId)));
  return names.length > 0 ? [wording.text("record.entered.VOTE", { names: wording.list(names) })] : [];
}

/** What follows the decision of a consensus: an objection that staff entered, or the reservations. */
export async function consensusRemarks(context: Context, wording: Wording, { id, mode }: Ballot): Promise<string[]> {
  if (mode !== BallotMode.CONSENSUS) return [];
  const remarks = await Promise.all([context.load(objectionsOf, id), context.load(reservationsOf, id)]);
  const parts = await Promise.all(
    remarks.flat().map(async (remark) => {
      const name = await delegationName(context, wording, remark.delegationId);
      const by = await loadEnteredBy(context, id, remark.delegationId);
      if ("reason" in remark) return by === null ? [] : [wording.text("record.entered.OBJECTION", { name, by })];
      const reservation = wording.text("record.reservation", { name, statement: remark.statement! });
      return by === null ? [reservation] : [reservation, wording.text("record.entered.RESERVATION", { by })];
    }),
  );
  return parts.flat();
}
