import type { Locale } from "../../../platform/graphql/locale.js";
import type { RequestedChange } from "../../../domain/recommendation/amendments/proposing/amendment-input.js";
import type { AmendmentKind } from "../../../domain/recommendation/amendments/amendment.enums.js";
import type { AmendmentChange } from "../../../domain/recommendation/amendments/change.rules.js";
import type { AmendmentChangeInput } from "../../../domain/recommendation/amendments/proposing/propose-amendment.inputs.js";
import type { ParagraphKind, ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import type { Paragraph } from "../../../domain/recommendation/paragraphs.rules.js";
import type { DiffPiece } from "../../../domain/recommendation/word-diff.rules.js";
import type { FileParagraph, SetApart } from "../file-content.js";

/** What an edited file is compared with. Both texts have their title as the last paragraph (`withTitle()`). */
export interface ComparisonTask {
  readonly file: readonly FileParagraph[];
  readonly locale: Locale;
  readonly downloaded: readonly Paragraph[];
  readonly current: readonly Paragraph[];
  /** The changes in the delegation's amendments, without withdrawn and lapsed ones. */
  readonly proposed: readonly AmendmentChange[];
}

export interface Comparison {
  readonly changes: readonly FileChange[];
  /** What stands above the title. */
  readonly setApart: readonly SetApart[];
}

/** What can be one amendment. It has several parts if they make sense only together. */
export interface FileChange {
  readonly state: "READY" | "OVERTAKEN" | "IN_TEXT" | "PROPOSED" | "TYPOGRAPHY" | "NOT_POSSIBLE";
  readonly parts: readonly ChangePart[];
  /** For READY: fields of `ProposeAmendmentInput`. */
  readonly input: { readonly title?: string; readonly changes: AmendmentChangeInput[] } | null;
  /** For NOT_POSSIBLE: the error that `proposeAmendment` would return. */
  readonly error: Readonly<Record<"code" | "reason" | "message", string>> | null;
}

export interface ChangePart {
  readonly kind: AmendmentKind | "TITLE";
  readonly paragraph: NamedParagraph | null;
  /** For ADD and MOVE: the paragraph before the new place; null for the first of its kind. */
  readonly after: NamedParagraph | null;
  readonly paragraphKind: ParagraphKind | null;
  /** Of the new paragraphs. */
  readonly levels: readonly ParagraphLevel[];
  readonly pieces: readonly DiffPiece[];
  /** The words of the paragraph if they have changed since the download; empty if it was deleted. For ADD: its agreed variant. */
  readonly present: string | null;
  /** Whether it cites a paragraph whose number has changed since the download. */
  readonly hasShiftedReference: boolean;
}

export interface NamedParagraph {
  readonly id: string;
  readonly number: string | null;
  /** Its first words. */
  readonly opening: string;
}

/** One change of an amendment, before it is proposed. */
export interface Step extends RequestedChange {
  /** The paragraphs to which its new references lead. */
  readonly cited?: readonly string[];
}
