import { createContext, type ReactNode, use, useEffect, useMemo, useRef, useState } from "react";
import { FacilitatorRoundTableDocument } from "../../api/generated/facilitator.js";
import { PrivateDraftsDocument } from "../../api/generated/private-drafts.js";
import type { PrivateDraftsQuery } from "../../api/generated/types.js";
import { TimesProvider, useFeedState } from "../../parts/app-context.js";
import { sortByName } from "../../parts/names.js";
import { usePolledQuery } from "../../parts/use-polled-query.js";
import { useRoundTableData } from "../../parts/use-round-table-data.js";
import { useTextLink } from "../../parts/use-text-link.js";
import { LoadingPage } from "../../parts/page-loading.js";
import { type Shown, shownWithDraft, whatIsShown } from "./shown.js";
import type { RoundTable, Seat, Text } from "./types.js";
import { MissingPage } from "../frame/missing-page.js";

export type { Item, RoundTable, Seat, Text } from "./types.js";

const DECIDED: readonly string[] = ["ADOPTED", "NOT_ADOPTED", "FORWARDED", "ENDORSED", "DEFERRED"];

/** Whether the round table has decided on the text. */
export const isDecided = ({ state }: Pick<Text, "state">): boolean => DECIDED.includes(state);

interface RoundTableContextValue extends Shown {
  readonly roundTable: RoundTable;
  readonly seats: ReadonlyMap<string, Seat>;
  /** Whether the user may preside. Rapporteurs and other staff see this page without its controls. */
  readonly mayPreside: boolean;
  /** Takes the id of a text, of a breakout or of an item. Null returns to what the round table works on. */
  readonly chooseText: (id: string | null) => void;
}

interface StaffDrafts {
  /** The private drafts of the staff. */
  readonly drafts: PrivateDraftsQuery["privateDrafts"];
  /** The one that is shown instead of a text, a board or the drafting screen. */
  readonly draftId: string | null;
  /** Drafts have no events, so whatever offers them asks again. */
  readonly reloadDrafts: () => void;
  /** Opens a draft. Null closes it, and then `textId` is shown. */
  readonly chooseDraft: (id: string | null, textId?: string) => void;
}

const RoundTableContext = createContext<(RoundTableContextValue & StaffDrafts) | null>(null);

export function useRoundTable(): RoundTableContextValue & StaffDrafts {
  const roundTable = use(RoundTableContext);
  if (!roundTable) throw new Error("useRoundTable() needs a RoundTableProvider.");
  return roundTable;
}

/** Provides the round table from the cache, with the ballot and the text that are shown. */
export function RoundTableProvider({
  textId,
  children,
}: {
  /** The text that is shown first. */
  readonly textId: string | undefined;
  readonly children: (roundTable: RoundTable) => ReactNode;
}) {
  const { error, ended } = useFeedState();
  const data = useRoundTableData(FacilitatorRoundTableDocument);
  const [chosen, choose] = useState<string | null>(location.hash.startsWith(DRAFT) ? location.hash : (textId ?? null));
  useEffect(() => {
    if (chosen?.startsWith(DRAFT)) history.replaceState(null, "", chosen);
    else if (location.hash.startsWith(DRAFT)) history.replaceState(null, "", location.pathname);
  }, [chosen]);
  useTextLink(textId, choose);
  const roundTable = useMemo(() => data?.roundTable && withSortedSeats(data.roundTable), [data?.roundTable]);
  const focusId = roundTable && (roundTable.focus?.recommendationId ?? null);
  const lastFocusId = useRef(focusId);
  useEffect(() => {
    // A text that comes on all screens replaces what the user had chosen, except a draft that they write.
    if (focusId && lastFocusId.current !== undefined && focusId !== lastFocusId.current)
      choose((last) => (last?.startsWith(DRAFT) ? last : null));
    if (focusId !== undefined) lastFocusId.current = focusId;
  }, [focusId]);
  const shown = useMemo(() => (roundTable ? contextValue(roundTable, chosen, choose) : null), [roundTable, chosen]);
  const value = useWithDrafts(shown, chosen);
  if (!roundTable || !value) {
    if (!error && !ended) return <LoadingPage />;
    return <MissingPage isLoading={false} error={error ?? undefined} reason="connection.notAdmitted" />;
  }
  return (
    <TimesProvider conference={roundTable.conference}>
      <RoundTableContext value={value}>{children(roundTable)}</RoundTableContext>
    </TimesProvider>
  );
}

/** Begins the choice of a private draft, which can be in no list of the page. The address has it too, for a reload. */
const DRAFT = "#draft-";

function useWithDrafts(shown: RoundTableContextValue | null, chosen: string | null) {
  const { data, reload } = usePolledQuery(PrivateDraftsDocument, { id: shown?.roundTable.id ?? "" }, shown && 0);
  const drafts = data?.privateDrafts;
  // A new text may be a draft that a colleague has proposed.
  const textCount = drafts?.length && shown?.roundTable.agendaItems.flatMap((item) => item.recommendations).length;
  useEffect(() => void (textCount && reload()), [textCount, reload]);
  return useMemo(() => {
    if (!shown) return null;
    const draftId = chosen?.startsWith(DRAFT) ? chosen.slice(DRAFT.length) : null;
    const chooseDraft = (id: string | null, textId?: string): void => {
      shown.chooseText(id ? DRAFT + id : (textId ?? null));
      reload();
    };
    const own = drafts?.filter(({ isChairsText }) => isChairsText) ?? [];
    const open = own.find(({ id }) => id === draftId);
    const hidden = draftId ? shownWithDraft(shown.roundTable, open) : {};
    return { ...shown, ...hidden, drafts: own, draftId, chooseDraft, reloadDrafts: reload };
  }, [shown, chosen, drafts, reload]);
}

/** The API returns the seats in the order of the conference, which can follow another language than this page. */
const withSortedSeats = (roundTable: RoundTable): RoundTable => ({
  ...roundTable,
  seats: sortByName(roundTable.seats, ({ delegation }) => delegation),
});

function contextValue(
  roundTable: RoundTable,
  chosen: string | null,
  chooseText: (id: string | null) => void,
): RoundTableContextValue {
  return {
    ...whatIsShown(roundTable, chosen),
    roundTable,
    seats: new Map(roundTable.seats.map((seat) => [seat.delegation.id, seat])),
    mayPreside: roundTable.myAdmission.mayPreside,
    chooseText,
  };
}
