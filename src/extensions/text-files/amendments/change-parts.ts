import { indexOf } from "../../../domain/recommendation/amendments/paragraph-index.rules.js";
import { piecesOfChange } from "../../../domain/recommendation/amendments/pieces.rules.js";
import { editsBetween } from "../../../domain/recommendation/amendments/word-edits.rules.js";
import { joinText, type Paragraph } from "../../../domain/recommendation/paragraphs.rules.js";
import type { CarryOver } from "./carry-over.js";
import type { ChangePart, ComparisonTask, NamedParagraph, Step } from "./comparison.js";
import { citedNumbers } from "./link-references.js";

const OPENING = /^[^]{0,40}\S{0,20}/u;

/** Describes steps for the people who choose among them. */
export class ChangeParts {
  private readonly numbers: ReadonlyMap<readonly Paragraph[], ReturnType<typeof citedNumbers>>;

  constructor(
    private readonly task: ComparisonTask,
    private readonly carryOver: CarryOver,
  ) {
    this.numbers = new Map([task.downloaded, task.current].map((text) => [text, citedNumbers(text)]));
  }

  /** `text`: the downloaded or the current one, whichever the step changes. */
  of(step: Step, text: readonly Paragraph[]): ChangePart {
    const { downloaded, current } = this.task;
    const [own, old] = [indexOf(text).get(step.paragraphId), indexOf(downloaded).get(step.paragraphId)];
    const present = old ? joinText(this.carryOver.presentParts(old).map((one) => one.text)) : (own?.text ?? null);
    const [then, now] = [this.numbers.get(downloaded)!, this.numbers.get(current)!];
    const edits = own && step.text !== null ? editsBetween(own.text, step.text, 0) : null;
    return {
      kind: own?.isTitle ? "TITLE" : step.kind,
      paragraph: own?.isTitle ? null : this.named(step.paragraphId, text),
      after: this.named(step.afterParagraphId, text),
      paragraphKind: own?.isTitle ? null : (own?.kind ?? step.paragraphKind),
      levels: step.levels ?? [],
      pieces: piecesOfChange({ ...step, edits }, own?.text ?? null, text),
      present: present === old?.text ? null : present,
      hasShiftedReference: step.cited?.some((id) => then.get(id) !== now.get(id)) ?? false,
    };
  }

  overtaken(step: Step): ChangePart {
    const [part, others] = [this.of(step, this.task.downloaded), this.carryOver.counterparts(step)];
    return others.length === 0 ? part : { ...part, present: joinText(others.map(({ text }) => text)) };
  }

  private named(id: string | null, text: readonly Paragraph[]): NamedParagraph | null {
    const paragraph = indexOf(text).get(id);
    if (!paragraph) return null;
    const number = this.numbers.get(text)!.get(paragraph.id);
    const [start] = OPENING.exec(paragraph.text)!;
    return {
      id: paragraph.id,
      number: typeof number === "string" ? number : null,
      opening: start === paragraph.text ? start : `${start} …`,
    };
  }
}
