import type {
  AmendmentChangeInput,
  AmendmentKind,
  ParagraphKind,
  ParagraphLevel,
  PieceOperation,
} from "../../api/generated/types.js";

/** The response of `POST /text-files/amendments/{id}`, which docs/api/text-files.md describes. */
export interface Comparison {
  readonly downloadedVersion: number;
  readonly currentVersion: number;
  readonly locale: string;
  readonly changes: readonly FileChange[];
  readonly setApart: readonly { readonly kind: string; readonly text: string }[];
  readonly notes: readonly { readonly kind: string; readonly typed: string }[];
}

export interface FileChange {
  readonly state: "READY" | "OVERTAKEN" | "IN_TEXT" | "PROPOSED" | "TYPOGRAPHY" | "NOT_POSSIBLE";
  readonly parts: readonly ChangePart[];
  readonly input: { readonly title?: string; readonly changes: AmendmentChangeInput[] } | null;
  readonly error: { readonly message: string } | null;
}

export interface ChangePart {
  readonly kind: AmendmentKind | "TITLE";
  readonly paragraph: NamedParagraph | null;
  readonly after: NamedParagraph | null;
  readonly paragraphKind: ParagraphKind | null;
  readonly levels: readonly ParagraphLevel[];
  readonly pieces: readonly { readonly op: PieceOperation; readonly text: string }[];
  readonly present: string | null;
  readonly hasShiftedReference: boolean;
}

export interface NamedParagraph {
  readonly id: string;
  readonly number: string | null;
  readonly opening: string;
}
