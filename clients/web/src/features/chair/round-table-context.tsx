import { createContext, type ReactNode, use, useEffect, useMemo } from "react";
import { FacilitatorRoundTableDocument } from "../../api/generated/facilitator.js";
import { PrivateDraftsDocument } from "../../api/generated/private-drafts.js";
import type { PrivateDraftsQuery } from "../../api/generated/types.js";
import { TimesProvider, useFeed, useFeedState } from "../../parts/app-context.js";
import { leavesChairing } from "../../parts/demo-visit.js";
import { sortByName } from "../../parts/names.js";
import { LoadingPage } from "../../parts/frame/page-loading.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useRoundTableData } from "../../parts/requests/use-round-table-data.js";
import { MissingPage } from "../frame/missing-page.js";
import { IsTranslatedContext } from "../translation/is-translated.js";
import { type GoTo, type Place, usePlace } from "./place.js";
import { currentItem, type Shown, shownWithDraft, usualChoice, whatIsShown } from "./shown.js";
import type { Item, RoundTable, Seat } from "./types.js";

export type { Item, RoundTable, Seat, Text } from "./types.js";

interface RoundTableContextValue extends Shown {
  readonly roundTable: RoundTable;
  readonly seats: ReadonlyMap<string, Seat>;
  /** Whether the user may preside. Rapporteurs and other staff see this page without its controls. */
  readonly mayPreside: boolean;
  /** The item that the page shows. */
  readonly item: Item | undefined;
  readonly place: Place;
  readonly goTo: GoTo;
  /** Null returns to what the round table works on. */
  readonly chooseText: (id: string | null) => void;
  /** The private drafts of the staff. */
  readonly drafts: PrivateDraftsQuery["privateDrafts"];
  /** The one that is shown instead of a text. */
  readonly draftId: string | null;
  /** Drafts have no events, so whatever offers them asks again. */
  readonly reloadDrafts: () => void;
  /** Opens a draft. Null closes it, and then `textId` is shown. */
  readonly chooseDraft: (id: string | null, textId?: string) => void;
}

const RoundTableContext = createContext<RoundTableContextValue | null>(null);

export function useRoundTable(): RoundTableContextValue {
  const roundTable = use(RoundTableContext);
  if (!roundTable) throw new Error("useRoundTable() needs a RoundTableProvider.");
  return roundTable;
}

/** Provides the round table from the cache, with the ballot and the text that are shown. */
export function RoundTableProvider({ children }: { readonly children: ReactNode }) {
  const { error, ended } = useFeedState();
  const data = useRoundTableData(FacilitatorRoundTableDocument);
  const roundTable = useMemo(
    () => data?.roundTable && forVisitor(withSortedSeats(data.roundTable)),
    [data?.roundTable],
  );
  const value = useValue(roundTable ?? null);
  if (!roundTable || !value) {
    if (!error && !ended) return <LoadingPage />;
    return <MissingPage isLoading={false} error={error ?? undefined} reason="connection.notAdmitted" />;
  }
  return (
    <TimesProvider conference={roundTable.conference}>
      <IsTranslatedContext value={roundTable.isTranslated}>
        <RoundTableContext value={value}>{children}</RoundTableContext>
      </IsTranslatedContext>
    </TimesProvider>
  );
}

function useValue(roundTable: RoundTable | null): RoundTableContextValue | null {
  const { roundTableId: id } = useFeed();
  const [place, goTo] = usePlace(id);
  const { data, reload } = usePolledQuery(PrivateDraftsDocument, { id }, roundTable && 0);
  const all = data?.privateDrafts;
  // A new text may be a draft that a colleague has proposed.
  const textCount = all?.length && roundTable?.agendaItems.flatMap((item) => item.recommendations).length;
  useEffect(() => void (textCount && reload()), [textCount, reload]);
  return useMemo(() => {
    if (!roundTable) return null;
    const { draftId = null } = place;
    const drafts = all?.filter(({ isChairsText }) => isChairsText) ?? [];
    const open = drafts.find((draft) => draft.id === draftId);
    const shown = {
      ...whatIsShown(roundTable, place.textId ?? place.itemId ?? usualChoice(roundTable)),
      ...(draftId && shownWithDraft(roundTable, open)),
    };
    return {
      ...shown,
      roundTable,
      item: shown.otherItem ?? currentItem(roundTable),
      seats: new Map(roundTable.seats.map((seat) => [seat.delegation.id, seat])),
      mayPreside: roundTable.myAdmission.mayPreside,
      place,
      goTo,
      chooseText: (textId) => goTo({ textId: textId ?? undefined }),
      drafts,
      draftId,
      chooseDraft: (chosenId, textId) => {
        // Back must not lead to a draft that has ended.
        goTo(chosenId ? { draftId: chosenId } : { textId }, { replace: !chosenId });
        reload();
      },
      reloadDrafts: reload,
    };
  }, [roundTable, place, goTo, all, reload]);
}

/** The API returns the seats in the order of the conference, which can follow another language than this page. */
const withSortedSeats = (roundTable: RoundTable): RoundTable => ({
  ...roundTable,
  seats: sortByName(roundTable.seats, ({ delegation }) => delegation),
});

/** A visitor of the demo who watches the simulated chair gets the page without its controls. */
function forVisitor(roundTable: RoundTable): RoundTable {
  const { myAdmission, conference } = roundTable;
  if (!leavesChairing() || !conference.myParticipation) return roundTable;
  return {
    ...roundTable,
    myAdmission: { ...myAdmission, mayPreside: false, mayTakeChair: false },
    conference: { ...conference, myParticipation: { ...conference.myParticipation, isSecretariat: false } },
  };
}
