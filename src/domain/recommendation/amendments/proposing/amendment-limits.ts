import type { EntityManager } from "typeorm";
import { AMENDMENT_QUOTAS } from "../../../quotas.rules.js";
import { refuseInput, refuseState } from "../../../refusals.js";
import { MAX_PARAGRAPHS, type Paragraph } from "../../paragraphs.rules.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { MAX_TITLE_LENGTH } from "../../text-input.js";
import { AmendmentKind } from "../amendment.enums.js";
import { MAX_AMENDED_CHARACTERS } from "../adoption/apply-amendment.rules.js";
import { type AmendmentChange, paragraphsWrittenBy } from "../change.rules.js";
import { titleIn, withoutTitle } from "../title.rules.js";

/** Amendments may add 200 paragraphs to the longest text that can be proposed. */
export const MAX_AMENDED_PARAGRAPHS = MAX_PARAGRAPHS + 200;
/** What the open amendments of all delegations may add. The negotiating text shows them all. */
const MAX_PROPOSED_PARAGRAPHS = 3 * MAX_AMENDED_PARAGRAPHS;

export async function nextNumber(tx: EntityManager, recommendationId: string): Promise<number> {
  const [row]: { last: number }[] = await tx.query(
    "SELECT coalesce(max(number), 0)::int AS last FROM amendment WHERE recommendation_id = $1",
    [recommendationId],
  );
  return row!.last + 1;
}

type Size = Record<keyof typeof AMENDMENT_QUOTAS, number>;

/** Refuses a delegation's new amendment if it exceeds one of `AMENDMENT_QUOTAS`. The text must be locked. */
export async function requireRoomForAmendment(
  tx: EntityManager,
  recommendation: Recommendation,
  delegationId: string,
  {
    columns,
    changes,
  }: { readonly columns: { readonly text: string | null }; readonly changes: readonly AmendmentChange[] },
): Promise<void> {
  const groups: (Size & Record<keyof typeof MESSAGES, boolean>)[] = await tx.query(SIZES, [
    recommendation.id,
    delegationId,
  ]);
  const added: Size = {
    amendments: 1,
    changes: changes.length,
    phrases: sum(changes.map(({ edits }) => edits?.length ?? 0)),
    characters: [...(columns.text ?? "")].length,
  };
  for (const scope of ["own", "stored", "open"] as const)
    for (const unit of Object.keys(added) as (keyof Size)[]) {
      const quota = AMENDMENT_QUOTAS[unit][scope];
      if (added[unit] + sum(groups.map((group) => (group[scope] ? group[unit] : 0))) <= quota) continue;
      const message = MESSAGES[scope](unit === "amendments" ? `${quota} amendments` : `${quota} ${unit} in amendments`);
      if (scope === "own") refuseState("TOO_MANY_OWN_AMENDMENTS", "FULL", message);
      refuseState("TOO_MANY_AMENDMENTS", unit === "amendments" ? recommendation : "FULL", message);
    }
}

const MESSAGES = {
  own: (quota: string): string => `A delegation can have ${quota} to one text, besides adopted ones.`,
  stored: (quota: string): string => `A text can have ${quota}, with settled ones.`,
  open: (quota: string): string => `A text can have ${quota} that are open. The round table must settle some first.`,
};

// Only what the round table has wanted leaves the share of its proposer.
const SIZES = `
  SELECT proposed_by_id = $2 AND state <> 'ADOPTED' AS own, settled_at IS NULL AS open, true AS stored,
    count(*)::int AS amendments,
    sum(coalesce(jsonb_array_length(changes), 1))::int AS changes,
    sum(coalesce(jsonb_array_length(coalesce(edits, jsonb_path_query_array(changes, '$[*].edits[*].from'))), 0))::int AS phrases,
    coalesce(sum(length(text)), 0)::int AS characters
  FROM amendment WHERE recommendation_id = $1 GROUP BY 1, 2`;

/**
 * Refuses if the text could not be stored with all open amendments of the proposer, whose numbers are `own`. Those of other
 * delegations take none of this room, so `requireApplicable()` checks again before each decision.
 */
export function requireWithinLimits(
  paragraphs: readonly Paragraph[],
  pending: readonly AmendmentChange[],
  proposed: readonly AmendmentChange[],
  own: ReadonlySet<number>,
): void {
  const all = [...pending, ...proposed];
  const isAmended = ({ id }: AmendmentChange): boolean => id === proposed[0]!.parentId;
  const open = [...pending.filter((one) => own.has(one.number) || isAmended(one)), ...proposed];
  const titleId = paragraphs.at(-1)!.id;
  const ofTitle = new Set(all.flatMap(({ id, paragraphId }) => (paragraphId === titleId ? id : [])));
  const isOfTitle = ({ id, parentId }: AmendmentChange): boolean => ofTitle.has(parentId ?? id);
  if (
    titleIn(paragraphs).length + sum(open.filter(isOfTitle).map(addedCharacters)) > MAX_TITLE_LENGTH &&
    proposed.some(isOfTitle)
  )
    refuseLength("title", `the title would have more than ${MAX_TITLE_LENGTH} characters`);
  const [body, changes] = [withoutTitle(paragraphs), open.filter((one) => !isOfTitle(one))];
  if (body.length + sum(changes.map(addedParagraphs)) > MAX_AMENDED_PARAGRAPHS)
    refuseLength("text", `the text would have more than ${MAX_AMENDED_PARAGRAPHS} paragraphs`);
  if (sum(body.map(({ text }) => text.length)) + sum(changes.map(addedCharacters)) > MAX_AMENDED_CHARACTERS)
    refuseLength("text", `the text would have more than ${MAX_AMENDED_CHARACTERS} characters`);
  if (sum(all.map(addedParagraphs)) > MAX_PROPOSED_PARAGRAPHS)
    refuseState(
      "TOO_MANY_AMENDMENTS",
      "FULL",
      MESSAGES.open(`${MAX_PROPOSED_PARAGRAPHS} new paragraphs in amendments`),
    );
}

function refuseLength(field: string, result: string): never {
  return refuseInput("VALUE_TOO_LONG", field, `With all open amendments of the delegation, ${result}.`);
}

function addedParagraphs(change: AmendmentChange): number {
  if (change.text === null) return 0;
  return paragraphsWrittenBy(change).length - (change.kind === AmendmentKind.ADD ? 0 : 1);
}

function addedCharacters({ text, edits }: AmendmentChange): number {
  return edits ? sum(edits.map((edit) => Math.max(0, edit.text.length - (edit.to - edit.from)))) : (text?.length ?? 0);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
