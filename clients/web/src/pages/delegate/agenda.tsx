import { type ComponentProps, Suspense } from "react";
import { DelegateAgendaOriginsDocument } from "../../api/generated/delegate.js";
import { PrivateDraftsDocument } from "../../api/generated/private-drafts.js";
import { enumLabel } from "../../parts/forms/action.js";
import { ItemOrigin } from "../../parts/round-table/item-origin.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { locale, t } from "../../messages/messages.js";
import { Breakout } from "./breakout.js";
import { useView } from "../../features/delegation/place.js";
import { NewText } from "../../features/writing/lazy-writing.js";
import {
  breakoutItem,
  isOver,
  type Item,
  maySpeakForDelegation,
  type Viewer,
} from "../../features/delegation/viewer.js";
import { About, type PresentedItem } from "../../features/presentation/about.js";
import { usePresentedItems } from "../../features/presentation/use-presented-items.js";
import { UnreadCount } from "../../features/unread/unread-mark.js";

interface AgendaProps {
  readonly viewer: Viewer;
  readonly read: (id: string) => void;
  /** Called with the id of a text that the user has written. */
  readonly onSent: (id: string) => void;
}

/** The agenda. The item under discussion is marked, and each item lists its speakers, slides and texts. Delegations can propose texts. */
export function Agenda({ viewer, read, onSent }: AgendaProps) {
  const { roundTable } = viewer;
  const writing = useView("writing");
  /** The item for which the user writes, and the private draft unless the text is new. */
  const [itemId, draftId] = writing.value?.split(" ") ?? [];
  const reading = useView("breakout");
  const [{ data }] = useQuery({
    query: DelegateAgendaOriginsDocument,
    variables: { id: roundTable.id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const origins = new Map(data?.roundTable?.agendaItems.map((item) => [item.id, item]));
  const { presentationOf } = usePresentedItems(roundTable.agendaItems.some((item) => item.presentation));
  const written = roundTable.agendaItems.find(({ id }) => id === itemId);
  const mayPropose = maySpeakForDelegation(viewer) && !isOver(roundTable);
  const own = usePolledQuery(PrivateDraftsDocument, { id: roundTable.id }, mayPropose && !written ? 10 : null);
  // The tab "Now" shows the breakout that is under way.
  const readable = roundTable.agendaItems.filter((item) => item.breakout && item !== breakoutItem(roundTable));
  const opened = readable.find(({ breakout }) => breakout!.id === reading.value);
  if (opened) return <Breakout viewer={viewer} item={opened} onSent={onSent} onClose={reading.close} />;
  if (written)
    return (
      <Suspense fallback={<p>{t("page.loading")}</p>}>
        <NewText
          roundTable={roundTable}
          item={written}
          draftId={draftId}
          onSaved={(id) => writing.replace(`${itemId} ${id}`)}
          onClose={writing.close}
          onSent={onSent}
        />
      </Suspense>
    );
  return (
    <section className="panel stack" aria-labelledby="agenda">
      <h2 id="agenda">{t("delegate.tab.agenda")}</h2>
      <ol className="agenda">
        {roundTable.agendaItems.map((item) => (
          <Entry
            key={item.id}
            item={item}
            origin={origins.get(item.id)}
            presentation={presentationOf(item.id)}
            read={read}
            readBreakout={readable.includes(item) ? () => reading.open(item.breakout!.id) : null}
            drafts={own.data?.privateDrafts.filter((one) => one.agendaItemId === item.id && !one.isChairsText) ?? []}
            write={mayPropose ? (id) => writing.open(`${item.id} ${id ?? ""}`) : null}
          />
        ))}
      </ol>
    </section>
  );
}

interface EntryProps {
  readonly item: Item;
  /** Undefined until it is loaded. */
  readonly origin: ComponentProps<typeof ItemOrigin>["item"] | undefined;
  readonly presentation: PresentedItem["presentation"] | undefined;
  readonly read: (id: string) => void;
  readonly readBreakout: (() => void) | null;
  readonly drafts: readonly { readonly id: string; readonly title: string }[];
  /** Opens a private draft, or begins a new text. Null if the user cannot propose one. */
  readonly write: ((draftId: string | null) => void) | null;
}

function Entry({ item, origin, presentation, read, readBreakout, drafts, write }: EntryProps) {
  const isItemOver = item.state === "CLOSED" || item.state === "DEFERRED";
  // People come to a presentation to listen. Until its turn it has no state worth a mark, and texts come second.
  const isComing = item.presentation !== null && item.state === "PENDING";
  const offersText = write && !isItemOver && !(isComing && item.kind === "INFORMATION");
  return (
    <li aria-current={item.state === "UNDER_DISCUSSION" ? "true" : undefined}>
      <p className="numbered">
        <span className="number">{item.position}.</span>
        <strong dir="auto">{item.title}</strong>
      </p>
      <p>
        {!isComing && (
          <span className="state-mark" data-state={item.state}>
            {enumLabel("itemState", item.state)}
          </span>
        )}{" "}
        <UnreadCount of={[item, ...item.recommendations]} /> {origin && <ItemOrigin item={origin} />}
      </p>
      {presentation && <About presentation={presentation} title={item.title} />}
      {offersText && (
        <button
          type="button"
          className={item.presentation ? "button is-small is-plain" : "button is-small"}
          onClick={() => write(null)}
        >
          {t("delegate.write.new")}
        </button>
      )}
      {readBreakout && (
        <button type="button" className="text-link" onClick={readBreakout}>
          {t("delegate.breakout")}
        </button>
      )}
      <ul className="stack">
        {item.recommendations.map((text) => (
          <li key={text.id}>
            <button type="button" className="text-link" onClick={() => read(text.id)}>
              <bdi dir="ltr">{text.symbol}</bdi>
              <span dir="auto">{text.title}</span>
              <span className="quiet">{enumLabel("textState", text.state)}</span>
              <UnreadCount of={[text]} />
            </button>
          </li>
        ))}
        {write &&
          drafts.map(({ id, title }) => (
            <li key={id}>
              <button type="button" className="text-link" onClick={() => write(id)}>
                <span dir="auto">{title}</span>
                <span className="quiet">{t("delegate.write.private")}</span>
              </button>
            </li>
          ))}
      </ul>
    </li>
  );
}
