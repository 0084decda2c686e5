import { optionalId, requireId, requireText } from "../../../../platform/graphql/input.js";
import { refuseInput } from "../../../refusals.js";
import { ParagraphKind, type ParagraphLevel } from "../../paragraphs/paragraph.enums.js";
import { MAX_PARAGRAPHS, MAX_TEXT_LENGTH } from "../../paragraphs.rules.js";
import { MAX_TITLE_LENGTH } from "../../text-input.js";
import { AmendmentKind } from "../amendment.enums.js";
import type { AmendmentChangeInput, ProposeAmendmentInput } from "./propose-amendment.inputs.js";

export const MAX_CHANGES = 50;

/** A validated request. */
export interface RequestedAmendment {
  readonly parentId: string | null;
  readonly parentChangeId: string | null;
  /** At least one. A change of the title comes first. */
  readonly changes: readonly RequestedChange[];
}

/** Fields that the kind does not use are null. */
export interface RequestedChange {
  readonly kind: AmendmentKind;
  readonly paragraphId: string | null;
  readonly afterParagraphId: string | null;
  readonly paragraphKind: ParagraphKind | null;
  readonly text: string | null;
  readonly levels: readonly ParagraphLevel[] | null;
  readonly isLiteral?: true;
}

const INPUT_FIELDS = ["paragraphId", "afterParagraphId", "paragraphKind", "text", "levels"] as const;
type Fields = Partial<Record<(typeof INPUT_FIELDS)[number], boolean>>;

/** The fields of each kind: required (true) or optional (false). All other fields are rejected. */
const FIELDS: Record<AmendmentKind, Fields> = {
  [AmendmentKind.ADD]: { text: true, afterParagraphId: false, paragraphKind: false, levels: false },
  [AmendmentKind.DELETE]: { paragraphId: true },
  [AmendmentKind.REPLACE]: { paragraphId: true, text: true, levels: false },
  [AmendmentKind.MOVE]: { paragraphId: true, afterParagraphId: false },
};

/** Validates the input of `proposeAmendment`, apart from the text of the recommendation. Throws `InvalidInput`. */
export function requireAmendment(input: ProposeAmendmentInput): RequestedAmendment {
  const parentId = optionalId(input.parentId);
  const parentChangeId = optionalId(input.parentChangeId);
  if (parentId !== null) return { parentId, parentChangeId, changes: [requireSubAmendment(input)] };
  if (parentChangeId !== null) refuseInput("VALUE_MISSING", "parentId", "parentChangeId needs parentId.");
  const title = input.title == null ? [] : [titleChange(input.recommendationId, input.title)];
  const changes = [...title, ...changesIn(input).map((one) => requireChange(one, FIELDS[one.kind], one.kind))];
  if (changes.length === 0) refuseInput("VALUE_MISSING", "kind", "Send kind, changes or title.");
  if (changes.slice(title.length).some(({ paragraphId }) => paragraphId === requireId(input.recommendationId)))
    refuseInput("VALUE_UNKNOWN", "paragraphId", "The current version has no paragraph with this id.");
  if (changes.length > 1 && changes.reduce((sum, { text }) => sum + (text?.length ?? 0), 0) > MAX_TEXT_LENGTH)
    refuseInput("VALUE_TOO_LONG", "changes", `The changes have more than ${MAX_TEXT_LENGTH} characters together.`);
  return { parentId, parentChangeId, changes };
}

function changesIn(input: ProposeAmendmentInput): readonly AmendmentChangeInput[] {
  const { kind, changes } = input;
  if (kind != null && changes != null) refuseInput("VALUES_CONFLICT", "kind", "Send either kind or changes, not both.");
  if (kind != null) return [{ ...input, kind }];
  const given = INPUT_FIELDS.find((field) => input[field] != null);
  if (given) refuseInput("VALUE_MISSING", "kind", `${given} needs kind.`);
  if (changes && changes.length > MAX_CHANGES)
    refuseInput("VALUE_OUT_OF_RANGE", "changes", `An amendment can have at most ${MAX_CHANGES} changes.`);
  return changes ?? [];
}

function requireSubAmendment(input: ProposeAmendmentInput): RequestedChange {
  const { kind } = input;
  if (kind !== AmendmentKind.REPLACE)
    return refuseInput("VALUES_CONFLICT", "kind", "An amendment to an amendment must have the kind REPLACE.");
  for (const field of ["changes", "title"] as const)
    if (input[field] != null) refuseInput("VALUES_CONFLICT", field, `An amendment to an amendment takes no ${field}.`);
  return requireChange({ ...input, kind }, { text: true, levels: false }, "An amendment to an amendment");
}

function requireChange(input: AmendmentChangeInput, fields: Fields, subject: string): RequestedChange {
  const { kind, levels } = input;
  for (const field of INPUT_FIELDS) {
    const isGiven = input[field] != null;
    if (isGiven && !(field in fields)) refuseInput("VALUES_CONFLICT", field, `${subject} takes no ${field}.`);
    if (!isGiven && fields[field]) refuseInput("VALUE_MISSING", field, `${subject} needs ${field}.`);
  }
  if (levels && levels.length > MAX_PARAGRAPHS)
    refuseInput("VALUE_OUT_OF_RANGE", "levels", `A text can have at most ${MAX_PARAGRAPHS} paragraphs.`);
  return {
    kind,
    paragraphId: optionalId(input.paragraphId),
    afterParagraphId: optionalId(input.afterParagraphId),
    paragraphKind: kind === AmendmentKind.ADD ? (input.paragraphKind ?? ParagraphKind.OPERATIVE) : null,
    text: input.text == null ? null : requireText("text", input.text, MAX_TEXT_LENGTH),
    levels: levels ?? null,
    ...(input.isLiteral && { isLiteral: true }),
  };
}

function titleChange(recommendationId: string, title: string): RequestedChange {
  return {
    kind: AmendmentKind.REPLACE,
    paragraphId: requireId(recommendationId),
    afterParagraphId: null,
    paragraphKind: null,
    text: requireText("title", title, MAX_TITLE_LENGTH),
    levels: null,
  };
}
