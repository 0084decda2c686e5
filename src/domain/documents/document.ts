/** The content of a file in any format. All texts are plain text: no format may read them as markup. */
export interface Document {
  /** The end of the file's name, such as the symbol of a text. */
  readonly reference: string;
  /** What PDF and DOCX show. Documents that exist only as CSV have none. */
  readonly pages?: Pages;
  /** What DOCX shows instead of `pages`. */
  readonly trackedPages?: Pages;
  /** What CSV contains, if the document exists in that format. */
  readonly data?: DataTable;
}

export interface Pages {
  /** A language tag, such as `ar`. */
  readonly language: string;
  readonly title: string;
  readonly masthead: Masthead;
  readonly blocks: readonly Block[];
  /** At most three lines at the foot of each page, in the words of the server. */
  readonly smallPrint?: readonly string[];
  /** Set for a DOCX file that is read back. Its body has only the blocks, and its footer and properties have this mark. */
  readonly versionMark?: string;
}

/** The top of the first page. */
export interface Masthead {
  readonly conferenceId: string;
  readonly organisation: string;
  /** The title of the conference. */
  readonly conference: string;
  /** The symbol of the document, which the other pages repeat. */
  readonly symbol: string;
  /** Short lines below the symbol, such as the place and the days. */
  readonly details: readonly string[];
  readonly emblem: Picture | null;
}

/** A PNG file with its size in pixels. */
export interface Picture {
  readonly dataUrl: string;
  readonly width: number;
  readonly height: number;
}

export type Block = TextBlock | TableBlock;

export interface TextBlock {
  /** A `note` is set apart by a line at its side, so that readers cannot take it for a generated sentence. */
  readonly kind: "title" | "heading" | "subheading" | "paragraph" | "strong" | "small" | "note";
  /** Can contain tabs and line breaks. */
  readonly text: string;
  /** Stands in front of the indented text, such as "2." or "(a)". */
  readonly label?: string | null;
  /** By how many steps the block is indented, with its label. */
  readonly indent?: number;
  /** The level of its label in a list: 0, or 1 and 2 for sub-paragraphs. It is part of `indent`. */
  readonly depth?: number;
  /** Only for DOCX, which shows the parts instead of `text`. The revisions are those of the paragraph and its label. */
  readonly tracked?: Revisions & { readonly parts: readonly TrackedPart[] };
}

/** A blank line in an inserted part starts a new paragraph. */
export interface TrackedPart extends Revisions {
  readonly text: string;
}

/** Both are set if one author deletes what another one inserts. */
export interface Revisions {
  readonly inserted?: Revision | undefined;
  readonly deleted?: Revision | undefined;
}

export interface Revision {
  readonly author: string;
  /** In ISO 8601. */
  readonly date: string;
}

export interface TableBlock {
  readonly kind: "table";
  /** The width of each column in percent. */
  readonly widths: readonly number[];
  /** Is repeated on each page. */
  readonly header?: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export interface DataTable {
  /** The same in all languages and for all viewers. */
  readonly columns: readonly string[];
  readonly rows: readonly DataRow[];
}

/** Values by column. Missing values are empty cells. */
export type DataRow = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** Returns one block, or none if there is no text. */
export const optionalBlock = (kind: TextBlock["kind"], text: string | false | null | undefined): Block[] =>
  text ? [{ kind, text }] : [];

export const textsOf = (block: Block): readonly string[] =>
  block.kind === "table" ? [block.header ?? [], ...block.rows].flat() : [block.text];
