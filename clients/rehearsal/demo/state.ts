import type { Person } from "../person.js";
import type { Locale } from "../phrases.js";
import type { Simulation } from "../simulation.js";

/** A round table as its chair sees it. The simulation decides from this alone, so visitors can change anything. */
export interface State extends RoundTableState {
  /** The item under discussion. */
  readonly item: Item | null;
  /** The ballot that is open, or whose result is not announced yet. */
  readonly ballot: Ballot | null;
}

interface RoundTableState {
  readonly state: string;
  /** Not null while the round table takes part in a split. */
  readonly splitItem: WithId | null;
  readonly agendaItems: readonly WithState[];
  readonly focus: { readonly recommendationId: string; readonly paragraphId: string | null } | null;
  readonly speaker: (WithState & OfDelegation) | null;
  readonly openStrawPoll: (WithId & { options: readonly string[]; answers: readonly OfDelegation[] }) | null;
}

export interface Item extends WithId {
  readonly speakersList: { readonly isOpen: boolean; readonly interventions: readonly (WithState & OfDelegation)[] };
  /** The copies of an item of the plenary that was split. */
  readonly regionalItems: readonly WithId[];
  readonly breakout: Breakout | null;
  readonly recommendations: readonly Text[];
}

export interface Breakout extends WithId {
  readonly isOpen: boolean;
  readonly topics: readonly (WithId & { title: string })[];
  readonly ranking: (WithId & { isOpen: boolean; answerCount: number; priorityCount: number }) | null;
  readonly ideas: Page<WithId & { supportCount: number; delegation: WithId | null; topic: WithId | null }>;
}

export interface Text extends WithState {
  /** In English. */
  readonly title: string;
  readonly agreedParagraphIds: readonly string[];
  readonly proposedBy: WithId;
  readonly sponsors: readonly OfDelegation[];
  readonly currentVersion: {
    readonly number: number;
    readonly originalLocale: Locale;
    readonly paragraphs: readonly { paragraphId: string }[];
  };
  readonly comments: Page<
    WithId & { parentId: string | null; supportCount: number; author: { delegation: WithId | null } }
  >;
  readonly amendments: readonly Amendment[];
  readonly votingOrder: readonly { amendment: WithId }[];
  readonly ballots: readonly WithState[];
}

export interface Amendment extends WithState {
  readonly wordingHash: string;
  readonly canBeAgreed: boolean;
  readonly supporterIds: readonly string[];
  readonly opponentIds: readonly string[];
  readonly proposedBy: WithId;
  readonly paragraph: { readonly paragraphId: string } | null;
}

export interface Ballot extends WithState {
  readonly mode: string;
  readonly amendment: WithId | null;
  readonly calledDelegations: readonly OfDelegation[];
  readonly eligibleDelegations: readonly (OfDelegation & { hasVoted: boolean | null })[];
}

interface WithId {
  readonly id: string;
}

interface WithState extends WithId {
  readonly state: string;
}

interface OfDelegation {
  readonly delegation: WithId;
}

interface Page<Node> {
  readonly edges: readonly { readonly node: Node }[];
}

/** Returns null if a query has failed. */
export async function readState(simulation: Simulation, chair: Person, id: string): Promise<State | null> {
  const { roundTable } =
    (await simulation.query<{ roundTable: RoundTableState }>(chair, "DemoRoundTable", { id })) ?? {};
  if (!roundTable) return null;
  const current = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");
  if (!current) return { ...roundTable, item: null, ballot: null };
  const item = (await simulation.query<{ node: Item }>(chair, "DemoItem", { id: current.id }))?.node;
  if (!item) return null;
  const ballots = item.recommendations.flatMap((text) => text.ballots);
  const pending = ballots.find(({ state }) => ["OPEN", "LOCKING", "CLOSED"].includes(state));
  if (!pending) return { ...roundTable, item, ballot: null };
  const ballot = (await simulation.query<{ ballot: Ballot }>(chair, "DemoBallot", { id: pending.id }))?.ballot;
  return ballot ? { ...roundTable, item, ballot } : null;
}

export const nodesOf = <Node>({ edges }: Page<Node>): Node[] => edges.map(({ node }) => node);

export const isUndecided = ({ state }: Text): boolean => state === "PROPOSED" || state === "UNDER_CONSIDERATION";

export const isOpen = ({ state }: Amendment): boolean => state === "PROPOSED" || state === "IN_ORDER";
