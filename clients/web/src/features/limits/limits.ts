/** Limits of the server that a page can see coming. test/unit/web-limits.test.ts compares them with the server's. */
import type { AmendmentKind, Credentials, DelegationKind } from "../../api/generated/types.js";

export type Quota =
  | "textsOfRoundTable"
  | "privateDrafts"
  | "topicsOfBreakout"
  | "editorialCorrections"
  | "openAmendments"
  | "ballots"
  | "strawPolls"
  | "pollsOfPresentation";

export const QUOTAS: Readonly<Record<Quota, number>> = {
  textsOfRoundTable: 500,
  privateDrafts: 20,
  topicsOfBreakout: 50,
  editorialCorrections: 200,
  openAmendments: 300,
  ballots: 2_000,
  strawPolls: 200,
  pollsOfPresentation: 50,
};

/** How many things the page has loaded that count towards each quota. */
export type Counts = Readonly<Partial<Record<Quota, number>>>;

export function fullQuotas(counts: Counts): Quota[] {
  return (Object.keys(QUOTAS) as Quota[]).filter((quota) => (counts[quota] ?? 0) >= QUOTAS[quota]);
}

export function countTexts(roundTable: {
  readonly agendaItems: readonly { readonly recommendations: readonly unknown[] }[];
}): number {
  return sum(roundTable.agendaItems.map((item) => item.recommendations.length));
}

export function countBallots(roundTable: {
  readonly agendaItems: readonly { readonly recommendations: readonly { readonly ballots: readonly unknown[] }[] }[];
}): number {
  return sum(roundTable.agendaItems.flatMap((item) => item.recommendations.map(({ ballots }) => ballots.length)));
}

export interface AmendedText {
  /** Those of the current version, in its original language. */
  readonly paragraphs: readonly { readonly text: string | null }[];
  readonly amendment: {
    readonly parent: object | null;
    readonly pieces: readonly { readonly op: string; readonly text: string }[];
    readonly changes: readonly { readonly kind: AmendmentKind; readonly levels: readonly unknown[] }[];
  };
}

/** The pieces refer to an earlier version, so this is an estimate. It may warn, but must not take a step away. */
export function wouldBeTooLong({ paragraphs, amendment: { parent, pieces, changes } }: AmendedText): boolean {
  if (parent) return false;
  const lengthOf = (op: string): number => sum(pieces.map((piece) => (piece.op === op ? piece.text.length : 0)));
  const characters = sum(paragraphs.map(({ text }) => text?.length ?? 0)) + lengthOf("INSERT") - lengthOf("DELETE");
  const added = sum(changes.map(({ kind, levels }) => (kind === "DELETE" ? -1 : levels.length)));
  return characters > MAX_AMENDED_CHARACTERS || paragraphs.length + added > MAX_AMENDED_PARAGRAPHS;
}

export interface Accredited {
  readonly kind: DelegationKind;
  readonly credentials: Credentials;
}

/** Observers do not vote, whatever becomes of their credentials. */
export const waitsForCredentials = ({ kind, credentials }: Accredited): boolean =>
  kind === "MEMBER" && credentials === "PENDING";

const MAX_AMENDED_CHARACTERS = 600_000;
const MAX_AMENDED_PARAGRAPHS = 1_200;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
