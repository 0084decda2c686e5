import type { EntityManager } from "typeorm";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseInput, refuseState, requireRoom } from "../../refusals.js";
import { MAX_PARAGRAPHS, type Paragraph } from "../paragraphs.rules.js";
import type { Recommendation } from "../recommendation.entity.js";
import { MAX_TITLE_LENGTH } from "../text-input.js";
import { AmendmentKind } from "./amendment.enums.js";
import { MAX_AMENDED_CHARACTERS } from "./apply-amendment.rules.js";
import { type AmendmentChange, paragraphsWrittenBy } from "./change.rules.js";
import { titleIn, withoutTitle } from "./title.rules.js";

/** What the amendments to one text may hold together, with settled ones. Pages load all of it. */
const MAX_CHANGES_TO_TEXT = 1_000;
const MAX_CHARACTERS_TO_TEXT = 2_000_000;
/** Paragraphs that amendments may add to the longest text that can be proposed. */
const MAX_AMENDED_PARAGRAPHS = MAX_PARAGRAPHS + QUOTAS.amendmentsToText;

/** Returns the number of the delegation's new amendment, or refuses if a quota is used up. Settled amendments count too. */
export async function nextNumber(
  tx: EntityManager,
  { id, state }: Recommendation,
  delegationId: string,
): Promise<number> {
  const [row]: { last: number; own: number }[] = await tx.query(
    `SELECT coalesce(max(number), 0)::int AS last, (count(*) FILTER (WHERE proposed_by_id = $2))::int AS own
     FROM amendment WHERE recommendation_id = $1`,
    [id, delegationId],
  );
  if (row!.last >= QUOTAS.amendmentsToText)
    refuseState(
      "TOO_MANY_AMENDMENTS",
      state,
      `The recommendation has ${QUOTAS.amendmentsToText} amendments. No more can be proposed.`,
      [{ id }],
    );
  const message = "A delegation can propose {quota} amendments to one text.";
  requireRoom("TOO_MANY_OWN_AMENDMENTS", row!.own, QUOTAS.amendmentsOfDelegation, message);
  return row!.last + 1;
}

/** Refuses a new amendment with this text and number of changes if the amendments to the text would become too large. */
export async function requireRoomForWords(
  tx: EntityManager,
  recommendationId: string,
  delegationId: string,
  { text, changes }: { readonly text: string | null; readonly changes: number },
): Promise<void> {
  const [row]: { own: number; characters: number; changes: number }[] = await tx.query(
    `SELECT coalesce(sum(length(text)) FILTER (WHERE proposed_by_id = $2), 0)::int AS own,
       coalesce(sum(length(text)), 0)::int AS characters,
       coalesce(sum(coalesce(jsonb_array_length(changes), 1)), 0)::int AS changes
     FROM amendment WHERE recommendation_id = $1`,
    [recommendationId, delegationId],
  );
  const length = [...(text ?? "")].length;
  const own = "The amendments of a delegation to one text can have {quota} characters together, with settled ones.";
  requireRoom("TOO_MANY_OWN_AMENDMENTS", row!.own + length - 1, QUOTAS.amendmentCharactersOfDelegation, own);
  const all = "The amendments to one text can have {quota} characters together, with settled ones.";
  requireRoom("TOO_MANY_AMENDMENTS", row!.characters + length - 1, MAX_CHARACTERS_TO_TEXT, all);
  const parts = "The amendments to one text can have {quota} changes together, with settled ones.";
  requireRoom("TOO_MANY_AMENDMENTS", row!.changes + changes - 1, MAX_CHANGES_TO_TEXT, parts);
}

/** Counts what all open amendments add, so that adopting them can never exceed the limits of a stored text. */
export function requireWithinLimits(
  paragraphs: readonly Paragraph[],
  pending: readonly AmendmentChange[],
  proposed: readonly AmendmentChange[],
): void {
  const open = [...pending, ...proposed];
  const titleId = paragraphs.at(-1)!.id;
  const ofTitle = new Set(open.flatMap(({ id, paragraphId }) => (paragraphId === titleId ? id : [])));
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
}

function refuseLength(field: string, result: string): never {
  return refuseInput("VALUE_TOO_LONG", field, `With all open amendments, ${result}.`);
}

function addedParagraphs(change: AmendmentChange): number {
  if (change.text === null) return 0;
  return paragraphsWrittenBy(change).length - (change.kind === AmendmentKind.ADD ? 0 : 1);
}

function addedCharacters({ text, edits }: AmendmentChange): number {
  return edits ? sum(edits.map((edit) => Math.max(0, edit.text.length - (edit.to - edit.from)))) : (text?.length ?? 0);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
