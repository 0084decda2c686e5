import type { CombinedError } from "urql";
import { type Live, resume } from "../../../../sdk/live.js";
import { overUrql } from "../../../../sdk/urql.js";
import type { Api } from "../../live/client.js";
import { PresentationDocument, PresentationEventsDocument } from "../../api/generated/presentations.js";
import type { PresentationEventsSubscription } from "../../api/generated/types.js";
import { responseOf } from "../../live/late-responses.js";
import { RETRY_AFTER_REFUSAL } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { refetchDelay } from "../../parts/use-round-table-query.js";
import {
  type Change,
  needsReload,
  type Presentation,
  type PresentationEvent,
  withEvent,
} from "./presentation-changes.js";

export interface PresentationState {
  readonly presentation?: Presentation | undefined;
  /** Why the last attempt to load has failed. */
  readonly error?: CombinedError | undefined;
}

interface Subject {
  readonly id: string;
  readonly roundTableId: string;
  readonly spread: number;
}

/**
 * Loads a presentation and applies the events from its cursor on. The result is kept outside of the cache, and responses
 * to mutations add only what is the user's own, so none of them can overwrite an event.
 */
export class PresentationFeed {
  private presentation: Presentation | undefined;
  /** What the user has done since loading began. The response may be older. */
  private ownChanges: Change[] = [];
  private live: Live;
  private reloadTimer: ReturnType<typeof setTimeout> | undefined;
  private isLoading = false;
  private mustLoadAgain = false;

  constructor(
    private readonly api: Api,
    private readonly subject: Subject,
    private readonly onChange: (state: PresentationState) => void,
  ) {
    this.live = this.follow();
  }

  change(change: Change): void {
    if (this.isLoading) this.ownChanges.push(change);
    if (this.presentation) this.show(change(this.presentation));
  }

  reload(): void {
    // urql would give the response of the running query to the new one, too.
    if (this.isLoading) return void (this.mustLoadAgain = true);
    this.stop();
    this.live = this.follow();
  }

  stop(): void {
    clearTimeout(this.reloadTimer);
    this.reloadTimer = undefined;
    this.live.stop();
  }

  private follow(): Live {
    const live = resume<PresentationEventsSubscription, typeof PresentationEventsDocument>({
      subscribe: overUrql(this.api.urql, this.api.sockets),
      query: PresentationEventsDocument,
      variables: { roundTableId: this.subject.roundTableId },
      load: () => this.load(),
      onEvent: ({ data }) => data && this.apply(data.roundTableEvents as PresentationEvent),
    });
    void live.ended.then(({ reason }) => {
      if (reason === "REFUSED") this.reloadTimer ??= setTimeout(() => this.reload(), RETRY_AFTER_REFUSAL);
    });
    return live;
  }

  private async load(): Promise<string | null> {
    const variables = { id: this.subject.id, locale: locale() };
    clearTimeout(this.reloadTimer);
    this.reloadTimer = undefined;
    this.isLoading = true;
    this.mustLoadAgain = false;
    this.ownChanges = [];
    const result = await this.api.urql
      .query(PresentationDocument, variables, { requestPolicy: "network-only" })
      .toPromise();
    const { data, error } = result;
    this.isLoading = false;
    if (this.live.state === "ended") return null;
    if (this.mustLoadAgain) return this.load();
    if (error || !data) {
      this.onChange({ error });
      throw error ?? new Error("The presentation could not be loaded.");
    }
    if (!data.presentation) return null;
    this.show(this.ownChanges.reduce((presentation, change) => change(presentation), data.presentation));
    return responseOf(result).presentation!.agendaItem.roundTable.liveCursor;
  }

  private apply(event: PresentationEvent): void {
    const { presentation } = this;
    if (presentation?.id !== event.presentation.id) return;
    this.show(withEvent(presentation, event));
    if (needsReload(presentation, event))
      this.reloadTimer ??= setTimeout(() => this.reload(), refetchDelay(this.subject.spread));
  }

  private show(presentation: Presentation): void {
    this.presentation = presentation;
    this.onChange({ presentation, error: undefined });
  }
}
