import type { Context } from "../../../platform/graphql/context.js";
import { groupsOfOrigin } from "../../drafting/groups/drafting-group.loaders.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentState } from "../../recommendation/amendments/amendment.enums.js";
import { amendmentsOf } from "../../recommendation/amendments/amendment.loaders.js";
import { isInText } from "../../recommendation/amendments/amendment.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { allSeatsOf } from "../../round-table/round-table.loaders.js";
import type { Wording } from "../wording.js";
import { delegationName, type TimedSentence } from "./sentence-parts.js";

/** Says to whom a text was given, who joined them, and how it came back. */
export async function groupSentences(
  context: Context,
  wording: Wording,
  source: Recommendation,
): Promise<TimedSentence[]> {
  const { id, symbol } = source;
  const sentences: TimedSentence[] = [];
  for (const { roundTableId, formedAt, returnedAt, returnedVersion } of await context.load(groupsOfOrigin, id)) {
    const seats = await context.load(allSeatsOf, roundTableId);
    const first = seats.filter(({ beganAt }) => beganAt === null);
    const names = await Promise.all(first.map(({ delegationId }) => delegationName(context, wording, delegationId)));
    const text = wording.text("record.groupFormed", { symbol, names: wording.list(names) });
    sentences.push({ source, at: formedAt, text });
    for (const { delegationId, beganAt: at } of seats) {
      if (at === null) continue;
      const values = { symbol, name: await delegationName(context, wording, delegationId), at: wording.time(at) };
      sentences.push({ source, at, text: wording.text("record.groupJoined", values) });
    }
    if (returnedAt === null) continue;
    const key = returnedVersion === null ? "record.groupUnchanged" : "record.groupReturned";
    sentences.push({ source, at: returnedAt, text: wording.text(key, { symbol, number: returnedVersion ?? "" }) });
  }
  return sentences;
}

/** Whether an amendment has lapsed only because a drafting group adopted its copy. */
export async function isAdoptedByGroup(context: Context, { id, recommendationId, state }: Amendment): Promise<boolean> {
  if (state !== AmendmentState.LAPSED) return false;
  for (const { copyId, amendmentOrigins, returnedVersion } of await context.load(groupsOfOrigin, recommendationId)) {
    const copies = returnedVersion === null ? [] : await context.load(amendmentsOf, copyId);
    if (copies.some((copy) => amendmentOrigins[copy.id] === id && isInText(copy.state))) return true;
  }
  return false;
}
