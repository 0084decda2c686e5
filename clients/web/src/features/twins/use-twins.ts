import { TwinsOfItemDocument } from "../../api/generated/twins.js";
import { ofType } from "../../live/event-subjects.js";
import { isRunning } from "../../parts/ballot/joint-ballots.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useHeld } from "../../parts/use-held.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { sharedStore } from "../../parts/use-store.js";
import { isAdopted, isUndecided, isWithGroup } from "../chair/questions.js";
import { useRoundTable } from "../chair/round-table-context.js";
import type { Item, Text } from "../chair/types.js";
import { compareTexts, type Comparison } from "./compare-texts.js";

/** The ids of two texts. In a merge, the first gives the wording. */
export type Pair = readonly [string, string];

export interface Twin {
  readonly id: string;
  readonly title: string;
  readonly isAdopted: boolean;
}

export interface Twins {
  /** The twins that can be merged now, unless the chair keeps them apart. */
  readonly pairs: readonly Pair[];
  /** Also those that are kept apart or adopted. */
  readonly twinsOf: (textId: string) => Twin[];
  /** The texts that have no language in common with some other one; all, if their words cannot be loaded. */
  readonly notCompared: ReadonlySet<string>;
  /** Whether the words of a text have yet to arrive. */
  readonly isLoading: boolean;
  /** The browser remembers this until one of the two texts changes. Returns a function that takes it back. */
  readonly keepApart: (pair: Pair) => () => void;
}

export const CHANGES_WORDS = ofType(
  /^(Recommendations?(Proposed|Received|Merged|Moved|Revised|StateChanged)|Amendment(Adopted|Accepted|Reopened|Erased)|Text|References|Translation|Corrigendum|DraftingGroup|BallotAnnulled|DecisionDeclared)/,
);

/** Finds the similar texts of an item of the plenary, on the chair's page. All components share one query and its result. */
export function useTwins(item: Item | undefined): Twins {
  const isPlenary = useRoundTable().roundTable.kind === "PLENARY";
  const standing = item?.recommendations.filter((text) => isUndecided(text) || isAdopted(text)) ?? [];
  const texts = new Map(isPlenary && standing.length > 1 ? standing.map((text) => [text.id, text]) : []);
  const id = item?.id ?? "";
  const { data, error } = useRoundTableQuery(
    TwinsOfItemDocument,
    { id },
    { changedBy: CHANGES_WORDS, pause: !texts.size },
  );
  // The cache has no result from the moment that it knows of a new text or version until its words arrive.
  const loaded = useHeld(data?.agendaItem, (held) => !data?.agendaItem && held?.id === id);
  const apart = useDraft(`twins apart ${id}`);
  const all = loaded && texts.size ? sharedStore(loaded, "twins", () => compareTexts(loaded.recommendations)) : [];
  const comparisons = all.filter((comparison) => idsOf(comparison).every((textId) => texts.has(textId)));
  const twins = comparisons.filter(({ areTwins }) => areTwins);
  const missing = [...texts.keys()].filter((textId) => !loaded?.recommendations.some((text) => text.id === textId));
  const withoutLanguage = comparisons.filter(({ areTwins }) => areTwins === null).flatMap(idsOf);
  const withGroup = loaded?.recommendations.filter(isWithGroup).map((text) => text.id) ?? [];
  return {
    pairs: twins
      .filter((twin) => !apart.text.includes(keyOf(twin)))
      .map(idsOf)
      .filter((pair) => pair.every((textId) => isMergeable(texts.get(textId)!) && !withGroup.includes(textId))),
    twinsOf: (textId) =>
      twins
        .map(idsOf)
        .flatMap((pair) => (pair.includes(textId) ? texts.get(pair.find((other) => other !== textId)!)! : []))
        .map((text) => ({ id: text.id, title: text.title, isAdopted: isAdopted(text) })),
    notCompared: new Set([...withoutLanguage, ...(error ? missing : [])]),
    isLoading: missing.length > 0 && !error,
    keepApart: (pair) => {
      const twin = twins.find((candidate) => idsOf(candidate).every((textId) => pair.includes(textId)));
      if (twin) apart.write(`${apart.text} ${keyOf(twin)}`);
      return () => apart.write(apart.text);
    },
  };
}

/** Whether a text is undecided, and no ballot on it is open or waits for its announcement. */
export const isMergeable = (text: Text): boolean => isUndecided(text) && !text.ballots.some(isRunning);

const idsOf = ({ texts: [first, second] }: Comparison): Pair => [first.id, second.id];

const keyOf = ({ texts }: Comparison): string => texts.map(({ currentVersion }) => currentVersion.id).join("+");
