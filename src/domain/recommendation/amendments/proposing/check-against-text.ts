import { refuseInput } from "../../../refusals.js";
import { citedBy } from "../../references/references.rules.js";
import { MAX_TEXT_LENGTH } from "../../paragraphs.rules.js";
import type { RequestedAmendment } from "./amendment-input.js";
import { requireWithinLimits } from "./amendment-limits.js";
import type { Amendment } from "../amendment.entity.js";
import { isWithdrawable } from "../amendment.rules.js";
import { applyChanges } from "../adoption/apply-amendment.rules.js";
import { type AmendmentChange, changesOf, columnsFor, paragraphsWrittenBy, wordingOf } from "../change.rules.js";
import { proposedChanges, proposedSubChange } from "./proposed-changes.js";
import { withTitle } from "../title.rules.js";
import type { CurrentText } from "../../versions/text-versions.js";

/** Checks an amendment against the current text and the open amendments. Returns the columns that say what it does. */
export function checkAgainstText(
  { version, paragraphs: body }: CurrentText,
  open: readonly Amendment[],
  { proposedById, ...identity }: Pick<Amendment, "id" | "number" | "proposedById">,
  requested: RequestedAmendment,
) {
  const { recommendationId } = version;
  const text = { paragraphs: withTitle(body, recommendationId, version.title), pending: open.flatMap(changesOf) };
  const { parentId } = requested;
  const proposed =
    parentId === null
      ? proposedChanges(text, identity, requested.changes)
      : [proposedSubChange(text, identity, requested.changes[0]!, requireParent(open, requested))];
  const changes = proposed.map(({ change }) => change);
  const own = new Set(open.filter((one) => one.proposedById === proposedById).map(({ number }) => number));
  requireWithinLimits(text.paragraphs, text.pending, changes, own);
  // The table expects a text exactly if the kind has one.
  const leading = Math.max(
    0,
    changes.findIndex((change) => change.text !== null),
  );
  const { kind, paragraphId, paragraphKind, place } = changes[leading]!;
  const row = {
    id: identity.id,
    recommendationId,
    kind,
    paragraphId,
    afterParagraphId: requested.changes[leading]!.afterParagraphId,
    paragraphKind,
    place: place && [...place],
    parentId,
    text: wordingOf(proposed.map(({ sent }) => ({ text: sent }))),
  };
  if ([...(row.text ?? "")].length > MAX_TEXT_LENGTH)
    refuseInput("VALUE_TOO_LONG", "text", `The amendment has more than ${MAX_TEXT_LENGTH} characters.`);
  const written =
    parentId === null ? changes.flatMap((one) => (one.text === null ? [] : paragraphsWrittenBy(one))) : [];
  const after = {
    paragraphs: applyChanges(body, parentId === null ? changes : []),
    locale: version.originalLocale,
    meant: [],
  };
  const cited = citedBy(after, new Set(written.map(({ id }) => id)));
  return { columns: { ...row, ...columnsFor(row, changes), cited }, changes };
}

/** Returns the change that is to be amended. Throws `InvalidInput` if this is not possible. */
function requireParent(
  pending: readonly Amendment[],
  { parentId, parentChangeId }: RequestedAmendment,
): AmendmentChange {
  const parent = pending.find(({ id }) => id === parentId);
  if (!parent || !isWithdrawable(parent.state))
    return refuseInput(
      "AMENDMENT_STATE",
      "parentId",
      "This amendment can no longer be amended: it is put to the vote or already settled.",
      parent && [parent],
    );
  if (parent.parentId !== null)
    refuseInput(
      "SUB_AMENDMENTS_NOT_ALLOWED",
      "parentId",
      "This amendment already amends another one. Only one level is possible.",
      [parent],
    );
  const worded = changesOf(parent).filter(({ text }) => text !== null);
  if (worded.length === 0)
    refuseInput("AMENDMENT_HAS_NO_TEXT", "parentId", `A ${parent.kind} amendment has no text that could be amended.`, [
      parent,
    ]);
  if (parentChangeId === null && worded.length > 1)
    refuseInput("VALUE_MISSING", "parentChangeId", "That amendment has several changes. Say which one this amends.");
  return (
    worded.find(({ id }) => id === (parentChangeId ?? id)) ??
    refuseInput("VALUE_UNKNOWN", "parentChangeId", "That amendment has no change with this id and a text.")
  );
}
