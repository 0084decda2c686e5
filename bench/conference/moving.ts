import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "./page.js";
import type { WithId } from "./room.js";

interface Viewer {
  readonly participations: readonly { readonly conference: { readonly myRoundTable: WithId } }[];
}

const LONGEST_WAIT_MS = 120_000;

/** What the delegate page queries after an event, as in use-round-table-feed.ts and use-delegate-feed.ts of the web app. */
const QUERIES: Readonly<Record<string, RegExp>> = {
  DelegateRoundTable: /"(AgendaChanged|AgendaItemSuspended|RecommendationMoved)Event"/,
  DelegateSeats: /"(Seats|Delegation)ChangedEvent"/,
  DelegateDetails: /"(Conference|Rules|RoundTable)ChangedEvent"/,
  TextTitles: /"(RecommendationReceived|TranslationFiled|CorrigendumIssued)Event"/,
  AgendaBreakouts: /"(Breakout(Opened|Closed)|PriorityTableShown)Event"/,
  FocusedText: /"(FocusEnded|AgendaItem(TakenUp|Reopened)|BallotAnnulled)Event"/,
};

/**
 * Resolves when the phone has followed the next split or return. Like the web app, it sends each query at a random moment
 * within `spread` milliseconds after its event, unless it has left the page by then.
 */
export async function followMove(page: Page, spread: number): Promise<void> {
  const { device } = page;
  const variables = { id: page.place.roundTableId, locale: device.locale };
  const pause = (): Promise<void> => sleep(Math.random() * spread);
  const queries = new Map<string, Promise<unknown>>();
  let hasLeft = false;
  await new Promise<void>((resolve, reject) => {
    setTimeout(() => reject(new Error("A phone has not received the SplitChangedEvent.")), LONGEST_WAIT_MS).unref();
    page.onEvent = (message) => {
      if (message.includes('"SplitChangedEvent"')) resolve();
      for (const [name, events] of Object.entries(QUERIES)) {
        if (queries.has(name) || !events.test(message)) continue;
        const query = pause().then(() => hasLeft || device.send(name, variables));
        queries.set(name, query);
        query.catch(reject); // after the event, the last line reports it
      }
    };
  });
  await pause();
  const { participations } = await device.send<Viewer>("OwnRoundTable", { locale: device.locale });
  hasLeft = true;
  page.onEvent = () => undefined;
  await Promise.all([page.moveTo(participations[0]!.conference.myRoundTable.id), ...queries.values()]);
}
