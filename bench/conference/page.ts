import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Device } from "../device.js";
import { mainFilterOf } from "../operations.js";

/** What a page shows: a round table whose current item has a text, and a breakout with ideas in several languages. */
export interface Place {
  readonly conferenceId: string;
  readonly roundTableId: string;
  readonly agendaItemId: string;
  readonly textId: string;
  readonly breakoutId: string;
}

/** How the requests of the web app differ between versions. */
export interface WebApp {
  /** After a response within this many milliseconds, it stops asking for the time. */
  readonly shortTrip: number;
  readonly repeatsAdmission: boolean;
  readonly showsTextOnBallot: boolean;
  readonly mainFilter: object;
}

/** Reads it from a checkout. Versions without `SHORT_TRIP` always ask five times, and ask twice for the admission. */
export function readWebApp(root: string): WebApp {
  const found = /SHORT_TRIP = (\d+)/.exec(readFileSync(join(root, "clients/web/src/live/clock.ts"), "utf8"));
  const operations = readFileSync(join(root, "schema/operations/web/delegate.graphql"), "utf8");
  return {
    shortTrip: Number(found?.[1] ?? 0),
    repeatsAdmission: found === null,
    showsTextOnBallot: operations.includes("query DelegateVotedText"),
    mainFilter: mainFilterOf(root),
  };
}

interface LoadedRoundTable {
  readonly liveCursor: string;
  readonly agendaItems: readonly {
    readonly id: string;
    readonly state: string;
    readonly regionsThatMet: readonly object[];
    readonly breakout: { readonly id: string } | null;
  }[];
}

const CLOCK_SAMPLES = 5;
const TRANSLATION_KINDS = [
  "TRANSLATIONS_CHANGED",
  "IDEA_TOPIC_RENAMED",
  "BREAKOUT_OPENED",
  "BREAKOUT_CHANGED",
  "AUDIENCE_QUESTION_CHANGED",
];

/** A page of the web app on a device, without its files. */
export class Page {
  /** Receives the events of the round table and of the breakout. */
  onEvent: (message: string) => void = () => undefined;
  private translationCursor = "";
  private stopTranslations: () => void = () => undefined;
  /** They end the other subscriptions. */
  private readonly stops: (() => void)[] = [];

  constructor(
    readonly device: Device,
    private readonly role: "Delegate" | "Facilitator" | "Hall",
    public place: Place,
    private readonly app: WebApp,
  ) {
    device.onEvent = (message) => this.onEvent(message);
  }

  /** Sends what the web app sends after the sign-in. */
  async open(): Promise<void> {
    await Promise.all([this.readClock(), this.load()]);
  }

  /** Takes a phone to another round table. It keeps its socket and its clock, and does not check in. */
  async moveTo(roundTableId: string): Promise<void> {
    const { device } = this;
    this.stopTranslations();
    this.stopTranslations = () => undefined;
    for (const stop of this.stops.splice(0)) stop();
    const variables = { id: roundTableId, locale: device.locale };
    await device.send("MyAdmission", { id: roundTableId });
    const { liveCursor, agendaItems } = await device.send<LoadedRoundTable>("DelegateRoundTable", variables);
    const item = agendaItems.find(({ state }) => state === "UNDER_DISCUSSION")!;
    this.place = { ...this.place, roundTableId, agendaItemId: item.id, breakoutId: item.breakout?.id ?? "" };
    this.follow(liveCursor);
    const work = item.regionsThatMet.length > 0 ? device.send("RegionCards", variables) : this.loadBreakout();
    await Promise.all([work, ...this.loadRest()]);
  }

  /** A ballot takes the place of the breakout, whose translations are not followed meanwhile. */
  async showBallot(id: string, textId: string): Promise<void> {
    this.stopTranslations();
    await this.device.send(`${this.role}Ballot`, { id, locale: this.device.locale });
    if (this.role === "Delegate" && this.app.showsTextOnBallot)
      await this.device.send("DelegateVotedText", { id: textId, locale: this.device.locale, paragraphLimit: 7 });
  }

  followTranslations(): void {
    this.stopTranslations = this.device.subscribe("TranslationEvents", {
      id: this.place.roundTableId,
      into: this.into,
      filterBy: { kinds: TRANSLATION_KINDS, agendaItemIds: [this.place.agendaItemId] },
      after: this.translationCursor,
    });
  }

  private get into(): string | null {
    return this.role === "Hall" ? null : this.device.locale;
  }

  private async load(): Promise<void> {
    const { device, role } = this;
    const id = this.place.roundTableId;
    await device.send("MyAdmission", { id });
    const [{ liveCursor }] = await Promise.all([
      device.send<{ liveCursor: string }>(`${role}RoundTable`, { id, locale: device.locale }),
      role !== "Hall" && this.app.repeatsAdmission && device.send("MyAdmission", { id }),
    ]);
    const following = device.connect().then(() => this.follow(liveCursor));
    await Promise.all([following.then(() => this.readClock()), this.loadBreakout(following), ...this.loadRest()]);
  }

  private follow(after: string): void {
    const { device, role, stops } = this;
    const { roundTableId } = this.place;
    const details = { withOutlook: role === "Facilitator", withVoters: role !== "Delegate" };
    stops.push(
      device.subscribe(
        "RoundTableEvents",
        { roundTableId, after, ...details, filterBy: this.app.mainFilter },
        device.onEvent,
      ),
    );
    if (role === "Delegate") stops.push(device.subscribe("DelegateOwnEvents", { roundTableId, after }));
    if (role !== "Hall") stops.push(device.subscribe("OwnNoticeChanges", { locale: device.locale }));
  }

  private async loadBreakout(following?: Promise<void>): Promise<void> {
    const { device, into } = this;
    const { roundTableId, agendaItemId, breakoutId } = this.place;
    const { agendaItem } = await device.send<{ agendaItem: { roundTable: { liveCursor: string } } }>("Breakout", {
      id: breakoutId,
    });
    await following;
    const after = agendaItem.roundTable.liveCursor;
    this.stops.push(device.subscribe("BreakoutEvents", { agendaItemId, roundTableId, after }, device.onEvent));
    const variables = { after: null, id: roundTableId, into, parentId: agendaItemId };
    this.translationCursor = (await device.send<{ liveCursor: string }>("Translations", variables)).liveCursor;
    this.followTranslations();
  }

  private loadRest(): Promise<unknown>[] {
    const { device, role } = this;
    const { locale } = device;
    const { roundTableId: id, conferenceId, textId } = this.place;
    if (role === "Hall") return [device.send("JoiningState", { id: conferenceId })];
    const unread = device.send("UnreadOfRoundTable", { id });
    if (role === "Delegate")
      return [unread, device.send("DelegateSetLanguage", { input: { locale, roundTableId: id } })];
    return [unread, device.send("PrivateDrafts", { id }), device.send("FacilitatorText", { id: textId, locale })];
  }

  private async readClock(): Promise<void> {
    for (let sample = 0; sample < CLOCK_SAMPLES; sample += 1) {
      const sentAt = performance.now();
      await this.device.send("WebServerTime", {});
      if (performance.now() - sentAt <= this.app.shortTrip) return;
    }
  }
}
