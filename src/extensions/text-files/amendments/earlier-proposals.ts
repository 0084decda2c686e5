import { AmendmentKind } from "../../../domain/recommendation/amendments/amendment.enums.js";
import { paragraphBefore } from "../../../domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../../../domain/recommendation/amendments/change.rules.js";
import { effectOf } from "../../../domain/recommendation/amendments/proposing/duplicates.js";
import { indexOf } from "../../../domain/recommendation/amendments/paragraph-index.rules.js";
import { applyEdits, type Edit, editsBetween } from "../../../domain/recommendation/amendments/word-edits.rules.js";
import { ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import { joinText, type Paragraph, splitText } from "../../../domain/recommendation/paragraphs.rules.js";
import { depthOf } from "../../../domain/recommendation/structure.rules.js";
import { containerAt } from "./carry-over.js";
import type { Step } from "./comparison.js";
import { repeatedEdits } from "./repeated-edits.js";
import { replacement } from "./steps.js";

/** What a delegation has proposed before, perhaps from an earlier state of the same file. */
export class EarlierProposals {
  private readonly effects: ReadonlySet<string>;
  private readonly additions: ReadonlySet<string>;
  private readonly rewordings: ReadonlyMap<string, readonly { readonly change: AmendmentChange }[]>;

  /** `presentIds` returns the parts into which a paragraph was split, or else its own id. */
  constructor(
    private readonly current: readonly Paragraph[],
    proposed: readonly AmendmentChange[],
    presentIds: (id: string) => string[],
  ) {
    this.rewordings = Map.groupBy(
      proposed.flatMap((change) =>
        change.edits && change.paragraphId && !change.parentId
          ? presentIds(change.paragraphId).map((id) => ({ id, change }))
          : [],
      ),
      ({ id }) => id,
    );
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
    if (this.effects.has(effectOf(this.current, change))) return true;
    return !!change.edits?.length && this.repeated(change, change.edits).size === change.edits.length;
  }

  /** Divides a step into the paragraphs or phrases that are proposed already, and the others. Each is one step or none. */
  divide(step: Step): Divided {
    if (step.kind === AmendmentKind.ADD) return this.divideParagraphs(step);
    return step.kind === AmendmentKind.REPLACE ? this.divideWords(step) : { proposed: [], rest: [step] };
  }

  private divideWords(step: Step): Divided {
    const paragraph = indexOf(this.current).get(step.paragraphId)!;
    const edits = editsBetween(paragraph.text, step.text!, 0);
    const repeated = this.repeated(step, edits);
    if (repeated.size === 0) return { proposed: [], rest: [step] };
    const splits = edits.flatMap((edit) => edit.text.match(/\n\n/g)?.map(() => edit) ?? []);
    const select = (isProposed: boolean): Step[] => {
      const own = edits.filter((edit) => repeated.has(edit) === isProposed);
      const levels = step.levels!.filter((_, index) => repeated.has(splits[index]!) === isProposed);
      return own.length === 0 ? [] : [{ ...step, ...replacement(paragraph, applyEdits(paragraph.text, own), levels) }];
    };
    return { proposed: select(true), rest: select(false) };
  }

  private repeated({ paragraphId, text }: Step | AmendmentChange, edits: readonly Edit[]): Set<Edit> {
    return new Set(this.rewordings.get(paragraphId!)?.flatMap(({ change }) => repeatedEdits(edits, text!, change)));
  }

  private divideParagraphs(step: Step): Divided {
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

type Divided = Readonly<Record<"proposed" | "rest", Step[]>>;
type NewRow = Pick<Paragraph, "text" | "level">;
