/** What a page of a PDF shows. Places are in points, from the upper left corner. */
export interface Drawing {
  readonly width: number;
  readonly height: number;
  /** In the order in which they are drawn. */
  readonly glyphs: Glyph[];
  readonly rules: Rule[];
  /** Words that do not stand upright, such as a watermark. */
  readonly turned: string[];
}

export interface Glyph {
  /** Several letters for a ligature; U+FFFD if the font does not say which. */
  text: string;
  readonly left: number;
  readonly right: number;
  /** Of its baseline. */
  readonly y: number;
  readonly size: number;
  readonly isBold: boolean;
  /** Whether it is drawn apart from the letters of its font, and its text may be only its number in that font. */
  readonly mayBeFiller: boolean;
  /** Whether a tagged PDF says that it is no content, as it does for page heads. */
  readonly isArtifact: boolean;
  /** As are the words that a program has recognised in a scan. */
  readonly isInvisible: boolean;
  /** Whether it is a mark that stood so high that its line may have more room above it. */
  readonly isHighMark?: boolean;
}

/** A thin horizontal line. */
export interface Rule {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}
