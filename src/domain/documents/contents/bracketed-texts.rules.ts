import { isolate, withoutIsolates } from "../text-direction.rules.js";
import type { MessageKey, Wording } from "../wording.js";
import { labelOf, namesOf, type Piece, type Proposal, type Row, type RowText } from "./negotiated-row.rules.js";

/** Returns a row with brackets and the names of delegations, followed by its alternatives. */
export function bracketedTexts(row: Row, wording: Wording): RowText[] {
  const marks = new Marks(wording, row.language);
  const words = row.pieces.map((piece) => marks.piece(piece)).join("");
  const moved = row.number ? "negotiating.movedFrom" : "negotiating.movedHere";
  const remarks = [
    marks.names(row.proposedBy, row.kind === "ADDED" ? "negotiating.add" : moved, { number: row.number ?? "" }),
    marks.names(row.deletedBy, "negotiating.delete"),
    marks.names(row.movedBy, "negotiating.move"),
  ].join("");
  const agreed = row.isAgreed ? marks.remark(wording.text("negotiating.agreed")) : "";
  return [
    { label: labelOf(row), text: (remarks ? `[${words}${remarks}]` : words) + agreed },
    ...row.alternatives.map(({ text, by }) => ({
      label: row.kind === "TITLE" ? null : "+",
      text: `[${marks.words(text)}${marks.names(by, "negotiating.alternative")}]`,
    })),
  ];
}

/** Writes brackets into a paragraph. Its language can differ from that of the file, in which the names are. */
class Marks {
  constructor(
    private readonly wording: Wording,
    private readonly language: string,
  ) {}

  piece({ text, options }: Piece): string {
    if (options.length === 0) return text;
    const wordings = [text, ...options.map((option) => option.text)];
    const deletedBy = options.filter((option) => this.words(option.text) === "").flatMap(({ by }) => by);
    const brackets = [
      this.words(text) + this.names(deletedBy, "negotiating.delete"),
      ...options.map((option) => this.words(option.text) && this.words(option.text) + this.names(option.by)),
    ];
    return [
      wordings.some((one) => /^\s/.test(one)) ? " " : "",
      ...brackets.filter((one) => one !== "").map((one) => `[${one}]`),
      wordings.some((one) => /\s$/.test(one)) ? " " : "",
    ].join("");
  }

  /** Words against the direction of the paragraph are isolated, or they would change the order of the brackets. */
  words(text: string): string {
    const shown = text.replace(/ ?\n\n ?/g, " ¶ ").trim();
    return shown && isolate(shown, this.language);
  }

  names(proposals: readonly Proposal[], key?: MessageKey, values: Readonly<Record<string, string>> = {}): string {
    if (proposals.length === 0) return "";
    const names = this.wording.list(namesOf(proposals));
    return this.remark(key ? `${this.wording.text(key, values)} ${names}` : names);
  }

  remark(text: string): string {
    const isSameDirection = (this.language === "ar") === (this.wording.language === "ar");
    return ` (${isSameDirection ? text : isolate(withoutIsolates(text), this.language)})`;
  }
}
