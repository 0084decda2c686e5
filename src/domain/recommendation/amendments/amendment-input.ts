import { requireId } from "../../../platform/graphql/input.js";
import type { Json } from "../../../platform/kernel/json.js";
import { refuseInput } from "../../refusals.js";
import { ParagraphKind } from "../paragraph.enums.js";
import { requireParagraphText } from "../text-input.js";
import { AmendmentKind } from "./amendment.enums.js";
import type { ProposeAmendmentInput } from "./amendment.mutations.js";

/** A validated request. Fields that the kind does not use are null. */
export interface RequestedAmendment {
  readonly kind: AmendmentKind;
  readonly paragraphId: string | null;
  readonly afterParagraphId: string | null;
  readonly paragraphKind: ParagraphKind | null;
  readonly text: string | null;
  readonly parentId: string | null;
}

type InputField = "paragraphId" | "afterParagraphId" | "paragraphKind" | "text";

/** The fields of each kind: required (true) or optional (false). All other fields are rejected. */
const FIELDS: Record<AmendmentKind, Partial<Record<InputField, boolean>>> = {
  [AmendmentKind.ADD]: { text: true, afterParagraphId: false, paragraphKind: false },
  [AmendmentKind.DELETE]: { paragraphId: true },
  [AmendmentKind.REPLACE]: { paragraphId: true, text: true },
  [AmendmentKind.MOVE]: { paragraphId: true, afterParagraphId: false },
};

/** Validates the input of `proposeAmendment`, apart from the text of the recommendation. Throws `InvalidInput`. */
export function requireAmendment(input: ProposeAmendmentInput): RequestedAmendment {
  const { kind } = input;
  const parentId = input.parentId == null ? null : requireId(input.parentId);
  if (parentId !== null && kind !== AmendmentKind.REPLACE)
    refuseInput("VALUES_CONFLICT", "kind", "An amendment to an amendment must have the kind REPLACE.");
  const fields = parentId === null ? FIELDS[kind] : { text: true };
  const subject = parentId === null ? kind : "An amendment to an amendment";
  for (const field of ["paragraphId", "afterParagraphId", "paragraphKind", "text"] as const) {
    const isGiven = input[field] != null;
    if (isGiven && !(field in fields)) refuseInput("VALUES_CONFLICT", field, `${subject} takes no ${field}.`);
    if (!isGiven && fields[field]) refuseInput("VALUE_MISSING", field, `${subject} needs ${field}.`);
  }
  return {
    kind,
    parentId,
    paragraphId: input.paragraphId == null ? null : requireId(input.paragraphId),
    afterParagraphId: input.afterParagraphId == null ? null : requireId(input.afterParagraphId),
    paragraphKind: kind === AmendmentKind.ADD ? (input.paragraphKind ?? ParagraphKind.OPERATIVE) : null,
    text: input.text == null ? null : requireParagraphText("text", input.text),
  };
}

/** Returns the values that are hashed with the idempotency key. A retry must have the same values. */
export function idempotentInput(recommendationId: string, version: number, requested: RequestedAmendment): Json {
  return { recommendationId, version, ...requested };
}
