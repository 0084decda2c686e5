import type { Person } from "../person.js";
import type { Locale } from "../phrases.js";
import type { Simulation } from "../simulation.js";

/** A round table as its chair sees it. The simulation decides from this alone, so visitors can change anything. */
export interface State extends RoundTableState {
  /** The item under discussion. */
  readonly item: Item | null;
  /** The ballots that are open, or whose result is not announced yet. */
  readonly ballots: readonly Ballot[];
}

interface RoundTableState {
  readonly state: string;
  /** Not null while the round table takes part in a split. */
  readonly splitItem: WithId | null;
  readonly agendaItems: readonly WithState[];
  readonly focus: object | null;
  readonly speaker: WithState | null;
  readonly openStrawPoll: (WithId & { options: readonly string[]; answers: readonly OfDelegation[] }) | null;
}

export interface Item extends WithId {
  readonly speakersList: { readonly interventions: readonly (WithState & OfDelegation)[] };
  /** The copies of an item of the plenary that was split. */
  readonly regionalItems: readonly WithId[];
  readonly showsPriorityTable: boolean;
  readonly priorityTable: {
    readonly reports: readonly { readonly topics: readonly (WithId & { title: string })[] }[];
    readonly rows: readonly (WithId & { isArranged: boolean })[];
  } | null;
  readonly breakout: Breakout | null;
  readonly recommendations: readonly Text[];
}

export interface Breakout extends WithId {
  readonly isOpen: boolean;
  readonly plan: { readonly textMinutes: number | null } | null;
  readonly plannedStep: string | null;
  readonly timerEndsAt: string | null;
  readonly topics: readonly (WithId & { title: string })[];
  readonly ranking: (WithId & { isOpen: boolean; answerCount: number; priorityCount: number }) | null;
  readonly ideas: Page<WithId & { supportCount: number; delegation: WithId | null }>;
}

export interface Text extends WithState {
  /** In English. */
  readonly title: string;
  readonly proposedBy: WithId;
  readonly sponsors: readonly OfDelegation[];
  readonly currentVersion: {
    readonly number: number;
    readonly originalLocale: Locale;
    readonly paragraphs: readonly { paragraphId: string; kind: string }[];
  };
  readonly comments: Page<
    WithId & { parentId: string | null; supportCount: number; author: { delegation: WithId | null } }
  >;
  readonly amendments: readonly Amendment[];
  readonly votingOrder: readonly { amendment: WithId }[];
  readonly ballots: readonly (WithState & { mode: string; version: number; amendment: WithId | null })[];
}

export interface Amendment extends WithState {
  readonly text: string | null;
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
  if (!current) return { ...roundTable, item: null, ballots: [] };
  const item = (await simulation.query<{ node: Item }>(chair, "DemoItem", { id: current.id }))?.node;
  if (!item) return null;
  const ballots: Ballot[] = [];
  for (const { id, state } of item.recommendations.flatMap((text) => text.ballots)) {
    if (!["OPEN", "LOCKING", "CLOSED"].includes(state)) continue;
    const found = await simulation.query<{ ballot: Ballot }>(chair, "DemoBallot", { id });
    if (!found) return null;
    ballots.push(found.ballot);
  }
  return { ...roundTable, item, ballots };
}

export const nodesOf = <Node>({ edges }: Page<Node>): Node[] => edges.map(({ node }) => node);

export const isUndecided = ({ state }: Text): boolean => state === "PROPOSED" || state === "UNDER_CONSIDERATION";

export const isOpen = ({ state }: Amendment): boolean => state === "PROPOSED" || state === "IN_ORDER";

/** Returns whether a delegation has objected to an undecided text in its present words. */
export const isObjected = ({ ballots, currentVersion }: Text): boolean =>
  ballots.some(
    ({ mode, state, version, amendment }) =>
      mode === "CONSENSUS" && state === "DECLARED" && !amendment && version === currentVersion.number,
  );

/** Returns the id of the first operative paragraph. */
export const operativeOf = ({ currentVersion }: Text): string | undefined =>
  currentVersion.paragraphs.find(({ kind }) => kind === "OPERATIVE")?.paragraphId;

/** Names a text with the version on the screen, for a step that rests on its words. */
export const asRead = ({ id, currentVersion }: Text): { recommendationId: string; expectedVersion: number } => ({
  recommendationId: id,
  expectedVersion: currentVersion.number,
});
