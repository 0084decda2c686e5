/** What a Word or PDF file holds, before its paragraphs get kinds and levels. */
export interface FileContent {
  readonly format: "DOCX" | "PDF";
  /** The body with its title block, in reading order. No paragraph is empty, and tracked changes are accepted. */
  readonly paragraphs: readonly FileParagraph[];
  readonly setApart: readonly SetApart[];
  readonly notes: readonly FileNote[];
  /** The custom properties of a Word file, by name. */
  readonly properties: ReadonlyMap<string, string>;
}

export interface FileParagraph {
  /** With a typed number, tabs, and "\n" for a manual line break. A row of a table has tabs between its cells. */
  readonly text: string;
  /** The automatic number or bullet, as Word shows it, and its depth in the list from 0. */
  readonly number?: { readonly label: string; readonly depth: number };
  /** The name of its style in Word, in lower case, such as "heading 1". In a PDF, the size of its type. */
  readonly style?: string;
  /** Whether it looks like a title or a heading: by its style, or by bold or larger type. */
  readonly isProminent?: boolean;
}

/** Words of a file that are in no paragraph of its text. */
export interface SetApart {
  readonly kind:
    "TITLE_BLOCK" | "CLOSING" | "FOOTNOTE" | "PAGE_HEAD" | "COMMENT" | "TEXT_BOX" | "STRUCK" | "COLUMNS" | "OTHER_TEXT";
  readonly text: string;
}

/** Something about the whole file that the author should check. */
export interface FileNote {
  readonly kind:
    | "TRACKED_CHANGES"
    | "STRUCK_WORDS"
    | "HIDDEN_TEXT"
    | "PICTURES"
    | "PAGES_WITHOUT_TEXT"
    | "TABLE"
    | "COLUMNS"
    | "CHECK_FOOTNOTES"
    | "CHECK_WORDS"
    | "CHECK_HYPHENS"
    | "FRONT_MATTER"
    | "SEVERAL_TEXTS"
    | "NUMBERS_ADDED"
    | "TOO_LONG";
  /** The words or page numbers concerned; can be empty. */
  readonly typed: string;
  readonly message: string;
}
