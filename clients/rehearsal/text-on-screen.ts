import type { Person } from "./person.js";
import type { Simulation } from "./simulation.js";

export interface TextOnScreen {
  readonly version: number;
  readonly paragraphs: readonly ParagraphOnScreen[];
}

export interface ParagraphOnScreen {
  readonly id: string;
  readonly kind: string;
  readonly text: string;
  readonly isAgreed: boolean;
  /** The open amendments that the room takes up with it, the oldest first. */
  readonly amendments: readonly OpenAmendment[];
}

export interface OpenAmendment {
  readonly id: string;
  readonly symbol: string;
  readonly text: string | null;
  readonly wordingHash: string;
  readonly canBeAgreed: boolean;
  /** The ref of its delegation. */
  readonly proposer: string;
}

/** Reads a text as the drafting screens do, from its brackets. Returns null if that failed. */
export async function readTextOnScreen(
  simulation: Simulation,
  reader: Person,
  recommendationId: string,
): Promise<TextOnScreen | null> {
  const result = await simulation.query<{ recommendation: Text | null }>(reader, "TextOnScreen", { recommendationId });
  if (!result?.recommendation) return null;
  const { currentVersion, agreedParagraphIds, negotiatingText } = result.recommendation;
  const amendments = result.recommendation.amendments.map(({ proposedBy, ...own }) => {
    return { ...own, proposer: proposedBy.country?.code.toLowerCase() ?? "" };
  });
  const rows = [negotiatingText.title, ...negotiatingText.paragraphs];
  const paragraphs = currentVersion.paragraphs.map(({ paragraphId: id, kind, text }) => {
    const ids = new Set(rows.filter(({ anchorId }) => anchorId === id).flatMap(amendmentIdsIn));
    const isAgreed = agreedParagraphIds.includes(id);
    return { id, kind, text, isAgreed, amendments: amendments.filter((one) => ids.has(one.id)) };
  });
  return { version: currentVersion.number, paragraphs };
}

/** Returns the number of the current version, which a step that rests on the words names as `expectedVersion`. */
export async function readVersion(
  simulation: Simulation,
  reader: Person,
  recommendationId: string,
): Promise<number | undefined> {
  const result = await simulation.query<{ recommendation: Text | null }>(reader, "VersionOfText", { recommendationId });
  return result?.recommendation?.currentVersion.number;
}

function amendmentIdsIn({ pieces, alternatives, proposedBy, deletedBy, movedBy }: Row): string[] {
  const options = [...pieces.flatMap((piece) => piece.options), ...alternatives];
  return [...options.flatMap(({ amendments }) => amendments), ...proposedBy, ...deletedBy, ...movedBy].map(
    ({ id }) => id,
  );
}

interface Text {
  readonly agreedParagraphIds: readonly string[];
  readonly currentVersion: {
    readonly number: number;
    readonly paragraphs: readonly { paragraphId: string; kind: string; text: string }[];
  };
  readonly amendments: readonly (Omit<OpenAmendment, "proposer"> & {
    proposedBy: { country: { code: string } | null };
  })[];
  readonly negotiatingText: { readonly title: Row; readonly paragraphs: readonly Row[] };
}

interface Row {
  readonly anchorId: string;
  readonly pieces: readonly { options: readonly { amendments: Ids }[] }[];
  readonly alternatives: readonly { amendments: Ids }[];
  readonly proposedBy: Ids;
  readonly deletedBy: Ids;
  readonly movedBy: Ids;
}

type Ids = readonly { readonly id: string }[];
