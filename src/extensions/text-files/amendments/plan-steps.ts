import { AmendmentKind } from "../../../domain/recommendation/amendments/amendment.enums.js";
import { indexOf } from "../../../domain/recommendation/amendments/paragraph-index.rules.js";
import { keepTypography } from "../../../domain/recommendation/amendments/word-edits.rules.js";
import { ParagraphKind } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import { joinText, type Paragraph, splitText } from "../../../domain/recommendation/paragraphs.rules.js";
import { depthOf, parentIndexes, withDescendants } from "../../../domain/recommendation/structure.rules.js";
import { unmovedIds } from "../../../domain/recommendation/versions/version-diff.rules.js";
import type { Step } from "./comparison.js";
import type { EditedParagraph } from "./edited-text.rules.js";
import { connected, replacement, stepOf, textAfter } from "./steps.js";

const { ADD, DELETE, MOVE } = AmendmentKind;

export interface Plan {
  /** The edited text. Paragraphs that stay have their ids. */
  readonly rows: readonly Row[];
  /** Each can be adopted without the others. */
  readonly groups: readonly (readonly PlannedStep[])[];
}

export interface PlannedStep extends Step {
  /** The paragraphs whose words it writes. */
  readonly rows: readonly Row[];
  /** Steps with a common link belong together. */
  readonly links: readonly string[];
}

interface Row extends EditedParagraph {
  readonly id: string;
  /** The downloaded paragraph that it still is. */
  readonly kept: Paragraph | undefined;
}

/**
 * Returns the steps that turn the downloaded paragraphs into the edited ones. What amendments cannot do to a paragraph,
 * such as giving it another level, is done by deleting and adding it in one vote.
 */
export function planSteps(body: readonly Paragraph[], edited: readonly EditedParagraph[]): Plan {
  const indexes = new Map(body.map(({ id }, index) => [id, index]));
  const position = (step: Step): number =>
    step.kind === ADD || step.kind === MOVE
      ? (indexes.get(step.afterParagraphId!) ??
          body.findIndex(({ kind }) => kind === (step.paragraphKind ?? indexOf(body).get(step.paragraphId)!.kind)) -
            1) + 0.5
      : indexes.get(step.paragraphId!)!;
  const rewritten = new Set<string>();
  for (;;) {
    const rows = rowsOf(body, edited, rewritten);
    const placing = placingSteps(body, rows, indexes);
    const steps = [...rows.flatMap(rewording), ...deletions(body, rows), ...placing];
    steps.sort((one, other) => position(one) - position(other));
    const moves = placing.filter(({ kind }) => kind === MOVE);
    if (moves.length === 0 || givesOrder(body, steps, rows))
      return { rows, groups: connected(steps, linksIn(body, steps)) };
    // An amendment cannot put moved and new paragraphs at one place in every order.
    const places = new Set(placing.filter(({ kind }) => kind === ADD).map((one) => one.afterParagraphId));
    const mixed = moves.filter((one) => places.has(one.afterParagraphId));
    for (const { paragraphId } of mixed.length > 0 ? mixed : moves) rewritten.add(paragraphId!);
  }
}

/** A paragraph stays itself if it keeps its kind and level, and if those to which it belonged and belongs stay too. */
function rowsOf(body: readonly Paragraph[], edited: readonly EditedParagraph[], rewritten: ReadonlySet<string>): Row[] {
  const [old, parents] = [indexOf(body), parentIndexes(edited)];
  const containers = new Set(body.map((one) => old.parentOf(one)));
  const staying = new Set<Paragraph | undefined>();
  const kept = edited.map(({ kind, level, sources }) => {
    const alike = sources.filter(
      (one) => one.kind === kind && one.level === level && !rewritten.has(one.id) && !staying.has(one),
    );
    const own = alike.findLast((one) => containers.has(one)) ?? alike[0];
    if (own) staying.add(own);
    return own;
  });
  for (let size = -1; size !== staying.size;) {
    size = staying.size;
    for (const [index, own] of kept.entries())
      if (own && !(staying.has(old.parentOf(own) ?? own) && staying.has(kept[parents[index] ?? index])))
        staying.delete(own);
  }
  return edited.map((one, index) => {
    const own = staying.has(kept[index]) ? kept[index] : undefined;
    return { ...one, id: own?.id ?? `new ${index}`, kept: own };
  });
}

function rewording(row: Row): PlannedStep[] {
  if (!row.kept || row.text === row.kept.text) return [];
  const text = keepTypography(row.kept.text, row.text, true);
  if (text === row.kept.text) return [];
  return [{ ...replacement(row.kept, text, row.levels), rows: [row], links: row.sources.map(({ id }) => id) }];
}

function deletions(body: readonly Paragraph[], rows: readonly Row[]): PlannedStep[] {
  const staying = new Set(rows.map(({ kept }) => kept));
  return body.flatMap((one) => {
    const parent = indexOf(body).parentOf(one);
    if (staying.has(one) || (parent && !staying.has(parent))) return [];
    return {
      ...stepOf(DELETE, { paragraphId: one.id }),
      rows: [],
      links: withDescendants(body, one.id).map(({ id }) => id),
    };
  });
}

/** Puts new and moved paragraphs after the last one that has stayed in its place, within the text or a moved paragraph. */
function placingSteps(
  body: readonly Paragraph[],
  rows: readonly Row[],
  indexes: ReadonlyMap<string, number>,
): PlannedStep[] {
  const parents = parentIndexes(rows);
  const children = Map.groupBy([...rows.keys()], (index) => rows[parents[index] ?? -1]?.id ?? rows[index]!.kind);
  const [places, staying] = [new Map<string, Row[]>(), new Set(rows.map(({ id }) => id))];
  // New sub-paragraphs must stand before those that are deleted, and what follows their paragraph behind them.
  const behindDeleted = (after: string, { kind, level }: Row): string => {
    const later = body.slice((indexes.get(after) ?? -1) + 1).filter((one) => one.kind === kind);
    const end = later.findIndex((one) => depthOf(one.level) <= depthOf(level));
    return later.slice(0, end === -1 ? undefined : end).findLast(({ id }) => !staying.has(id))?.id ?? after;
  };
  const visit = (container: string, start: string): string => {
    const own = (children.get(container) ?? []).map((index) => rows[index]!);
    const native = own.filter(({ kept }) => kept && (indexOf(body).parentOf(kept)?.id ?? kept.kind) === container);
    const unmoved = unmovedIds(
      native.map(({ id }) => id),
      indexes,
    );
    let after = start;
    for (const row of own) {
      if (unmoved.has(row.id)) after = visit(row.id, row.id);
      else {
        if (depthOf(places.get(after)?.[0]?.level ?? row.level) > depthOf(row.level)) after = behindDeleted(after, row);
        if (!places.has(after)) places.set(after, []);
        places.get(after)!.push(row);
        visit(row.id, row.kept ? row.id : after);
      }
    }
    return after;
  };
  for (const kind of Object.values(ParagraphKind)) visit(kind, kind);
  return [...places].flatMap(([after, placed]) => stepsAt(indexes.has(after) ? after : null, placed));
}

function stepsAt(afterParagraphId: string | null, placed: readonly Row[]): PlannedStep[] {
  const runs: Row[][] = [];
  for (const row of placed) {
    if (row.kept || runs.length === 0 || runs.at(-1)![0]!.kept) runs.push([]);
    runs.at(-1)!.push(row);
  }
  return runs.map((rows) => {
    const { id, kind, kept } = rows[0]!;
    const place = `after ${afterParagraphId ?? kind}`;
    if (kept) return { ...stepOf(MOVE, { paragraphId: id, afterParagraphId }), rows: [], links: [place] };
    const text = joinText(rows.map((one) => one.text));
    const levels = rows.flatMap((one) => splitText(one.text).map((_, index) => one.levels[index - 1] ?? one.level));
    // The adoption of a paragraph would end another amendment that adds the same words.
    const links = [place, `adds ${rows[0]!.text}`, ...rows.flatMap(({ sources }) => sources.map((one) => one.id))];
    return { ...stepOf(ADD, { afterParagraphId, paragraphKind: kind, text, levels }), rows, links };
  });
}

/** Also links the steps whose result would depend on the order of their adoption. */
function linksIn(body: readonly Paragraph[], steps: readonly PlannedStep[]): (step: PlannedStep) => string[] {
  const old = indexOf(body);
  const familyOf = (id: string | null): string[] => {
    let top = old.get(id);
    while (top && depthOf(top.level) > 1 && old.parentOf(top)) top = old.parentOf(top);
    return top ? [`within ${top.id}`] : [];
  };
  const isSplit = ({ kind, levels }: Step): boolean => kind === AmendmentKind.REPLACE && levels!.length > 0;
  const familiesOf = (step: Step): string[] => [step.paragraphId, step.afterParagraphId].flatMap(familyOf);
  const isBelow = (step: Step): boolean => depthOf(old.get(step.paragraphId)?.level ?? step.levels![0]!) > 1;
  const withinFamily = new Set(
    steps.filter((one) => one.kind !== AmendmentKind.REPLACE && isBelow(one)).flatMap(familiesOf),
  );
  const reshaped = new Set(steps.filter((one) => one.kind === MOVE || isSplit(one)).flatMap(familiesOf));
  const leavesNothing =
    steps.filter(({ kind }) => kind === DELETE).flatMap(({ links }) => links).length === body.length;
  const movesAnnex = steps.some(({ kind, paragraphId }) => kind === MOVE && depthOf(old.get(paragraphId)!.level) === 0);
  return (step) => {
    if (leavesNothing) return ["whole text"];
    const families = step.kind !== AmendmentKind.REPLACE || isSplit(step) ? familiesOf(step) : [];
    return [
      ...step.links,
      ...(movesAnnex && step.kind === MOVE ? ["moves"] : []),
      ...families.filter((one) => withinFamily.has(one) && reshaped.has(one)),
    ];
  };
}

function givesOrder(body: readonly Paragraph[], steps: readonly Step[], rows: readonly Row[]): boolean {
  const made = textAfter(body, steps)?.map(({ id, level }) => (indexOf(body).get(id) ? id : level));
  return made?.join() === rows.flatMap(({ kept, level, levels }) => [kept?.id ?? level, ...levels]).join();
}
