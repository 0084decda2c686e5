import { AmendmentKind } from "../../recommendation/amendments/amendment.enums.js";
import { paragraphBefore } from "../../recommendation/amendments/apply-amendment.rules.js";
import type { AmendmentChange } from "../../recommendation/amendments/change.rules.js";
import { effectOf } from "../../recommendation/amendments/duplicates.js";
import { ParagraphLevel } from "../../recommendation/paragraph.enums.js";
import { joinText, type Paragraph, splitText } from "../../recommendation/paragraphs.rules.js";
import { depthOf } from "../../recommendation/structure.rules.js";
import { containerAt } from "./carry-over.js";
import type { Step } from "./comparison.js";

/** What a delegation has proposed before, perhaps from an earlier state of the same file. */
export class EarlierProposals {
  private readonly effects: ReadonlySet<string>;
  private readonly additions: ReadonlySet<string>;

  constructor(
    private readonly current: readonly Paragraph[],
    proposed: readonly AmendmentChange[],
  ) {
    this.effects = new Set(proposed.map((change) => effectOf(current, change)));
    const added = proposed
      .filter(({ kind }) => kind === AmendmentKind.ADD)
      .flatMap((change) => {
        const after = paragraphBefore(current, change.paragraphKind!, change.place!, null);
        return this.blocksOf(after, change.text!, change.levels ?? []);
      });
    this.additions = new Set(added.map(({ key }) => key));
  }

  has(change: AmendmentChange): boolean {
    return this.effects.has(effectOf(this.current, change));
  }

  /** Divides an ADD into the paragraphs that are proposed already, and the others. Each is one step or none. */
  divide(step: Step): { readonly proposed: Step[]; readonly rest: Step[] } {
    const blocks = this.blocksOf(step.afterParagraphId, step.text!, step.levels!);
    const select = (isProposed: boolean): Step[] => {
      const rows = blocks.filter(({ key }) => this.additions.has(key) === isProposed).flatMap((one) => one.rows);
      const text = joinText(rows.map((one) => one.text));
      return rows.length === 0 ? [] : [{ ...step, text, levels: rows.map(({ level }) => level) }];
    };
    return { proposed: select(true), rest: select(false) };
  }

  /** Returns each new paragraph with its sub-paragraphs. */
  private blocksOf(
    afterId: string | null,
    wording: string,
    levels: readonly ParagraphLevel[],
  ): { key: string; rows: NewRow[] }[] {
    const blocks: NewRow[][] = [];
    for (const [index, text] of splitText(wording).entries()) {
      const level = levels[index] ?? ParagraphLevel.PARAGRAPH;
      if (index === 0 || depthOf(level) <= depthOf(blocks.at(-1)![0]!.level)) blocks.push([]);
      blocks.at(-1)!.push({ text, level });
    }
    return blocks.map((rows) => ({
      rows,
      key: JSON.stringify([containerAt(this.current, afterId, rows[0]!.level)?.id, rows]),
    }));
  }
}

type NewRow = Pick<Paragraph, "text" | "level">;
