import type { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import { normalizeText, visibleText } from "../../../platform/kernel/text.js";
import { requireAmendment } from "../../../domain/recommendation/amendments/proposing/amendment-input.js";
import { requireWithinLimits } from "../../../domain/recommendation/amendments/proposing/amendment-limits.js";
import { indexOf } from "../../../domain/recommendation/amendments/paragraph-index.rules.js";
import type { AmendmentChangeInput } from "../../../domain/recommendation/amendments/proposing/propose-amendment.inputs.js";
import { withoutTitle } from "../../../domain/recommendation/amendments/title.rules.js";
import { keepTypography } from "../../../domain/recommendation/amendments/word-edits.rules.js";
import type { Paragraph } from "../../../domain/recommendation/paragraphs.rules.js";
import { diffWords } from "../../../domain/recommendation/word-diff.rules.js";
import { CarryOver } from "./carry-over.js";
import { ChangeParts } from "./change-parts.js";
import type { Comparison, ComparisonTask, FileChange, Step } from "./comparison.js";
import { EarlierProposals } from "./earlier-proposals.js";
import { asStored, editedText, findTitle } from "./edited-text.rules.js";
import { linkReferences } from "./link-references.js";
import { type Plan, planSteps } from "./plan-steps.js";
import { changesFor, replacement } from "./steps.js";

/** Returns what a file changes in the version that was downloaded, as amendments to the current one. */
export function compareFile(task: ComparisonTask): Comparison {
  const { file, downloaded, locale } = task;
  const [body, title, at] = [withoutTitle(downloaded), downloaded.at(-1)!, findTitle(file, downloaded)];
  const plan = planSteps(body, editedText(file.slice(at + 1), body, locale));
  const review = new Review(task, plan);
  const typedTitle = asStored(normalizeText(file[at]?.text ?? ""), title.text);
  const newTitle = keepTypography(title.text, typedTitle);
  const groups = [
    ...(newTitle === title.text ? [] : [[replacement(title, newTitle, null)]]),
    ...linkReferences(body, plan, locale),
  ];
  const typography = [{ kept: title, text: typedTitle }, ...plan.rows].flatMap(({ kept, text }) => {
    if (!kept || kept.text === text) return [];
    const taken = keepTypography(kept.text, text, !kept.isTitle);
    return visibleText(taken) === visibleText(text) ? [] : review.typography(kept, taken, text);
  });
  return {
    changes: [...groups.flatMap((steps) => review.changesOf(steps)), ...typography],
    setApart: file.slice(0, Math.max(0, at)).map(({ text }) => ({ kind: "TITLE_BLOCK", text })),
  };
}

/** Decides what can be proposed now. */
class Review {
  private readonly carryOver: CarryOver;
  private readonly earlier: EarlierProposals;
  private readonly parts: ChangeParts;

  constructor(
    private readonly task: ComparisonTask,
    { rows }: Plan,
  ) {
    this.carryOver = new CarryOver(task.downloaded, task.current, rows);
    this.earlier = new EarlierProposals(task.current, task.proposed, (id) => {
      const old = indexOf(task.downloaded).get(id);
      return old ? this.carryOver.presentParts(old).map((one) => one.id) : [id];
    });
    this.parts = new ChangeParts(task, this.carryOver);
  }

  changesOf(group: readonly Step[]): FileChange[] {
    const { downloaded, current } = this.task;
    const carried = group.map((step) => this.carryOver.carry(step));
    const [steps, overtaken] = [carried.flatMap((one) => one.steps), carried.flatMap((one) => one.overtaken ?? [])];
    if (steps.length + overtaken.length === 0) return [this.change("IN_TEXT", group, downloaded)];
    // Steps that belong together are carried over whole: half of a join could bring back words that were deleted since.
    const isWhole = carried.every((one) => one.steps.length > 0 && !one.overtaken);
    if (group.length > 1 && !isWhole) return [this.change("OVERTAKEN", group, downloaded)];
    const isDivisible = group.length === 1 && (steps.length === 1 || group[0]!.paragraphId !== null);
    const divided = steps.map((step) => (isDivisible ? this.earlier.divide(step) : { proposed: [], rest: [step] }));
    const [proposed, rest] = [divided.flatMap((one) => one.proposed), divided.flatMap((one) => one.rest)];
    const named = [this.change("OVERTAKEN", overtaken, downloaded), this.change("PROPOSED", proposed, current)];
    return [...named.filter(({ parts }) => parts.length > 0), ...this.checked(rest)];
  }

  typography(paragraph: Paragraph, taken: string, typed: string): FileChange {
    const change = this.change("TYPOGRAPHY", [replacement(paragraph, paragraph.text, null)], this.task.downloaded);
    return { ...change, parts: [{ ...change.parts[0]!, pieces: diffWords(taken, typed) }] };
  }

  /** Runs the checks of `proposeAmendment`, apart from its quotas. */
  private checked(steps: readonly Step[]): FileChange[] {
    if (steps.length === 0) return [];
    const { current } = this.task;
    const recommendationId = current.at(-1)!.id;
    const input =
      steps[0]!.paragraphId === recommendationId
        ? { title: steps[0]!.text!, changes: [] }
        : { changes: steps.map(inputOf) };
    try {
      const changes = changesFor(current, requireAmendment({ recommendationId, expectedVersion: 0, ...input }).changes);
      requireWithinLimits(current, [], changes, new Set());
      const proposed = steps.filter((_, index) => this.earlier.has(changes[index]!));
      if (proposed.length === 0) return [{ ...this.change("READY", steps, current), input }];
      return [
        this.change("PROPOSED", proposed, current),
        ...this.checked(steps.filter((one) => !proposed.includes(one))),
      ];
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const { code, errorReason: reason = code, message } = error.reason as InvalidInput;
      return [{ ...this.change("NOT_POSSIBLE", steps, current), error: { code, reason, message } }];
    }
  }

  private change(state: FileChange["state"], steps: readonly Step[], text: readonly Paragraph[]): FileChange {
    const parts = steps.map((step) => (state === "OVERTAKEN" ? this.parts.overtaken(step) : this.parts.of(step, text)));
    return { state, parts, input: null, error: null };
  }
}

function inputOf({ kind, paragraphId, afterParagraphId, paragraphKind, text, levels }: Step): AmendmentChangeInput {
  return {
    kind,
    ...(paragraphId && { paragraphId }),
    ...(afterParagraphId && { afterParagraphId }),
    ...(paragraphKind && { paragraphKind }),
    ...(text !== null && { text, levels: [...levels!], isLiteral: true }),
  };
}
