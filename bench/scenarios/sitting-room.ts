import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { DemoClient, headCodesOf } from "../demo-client.js";
import { Device } from "../device.js";
import { MAIN_FILTER, webRequest } from "../operations.js";

export const LOCALES = ["EN", "FR", "ES", "AR"];
const COMMENT =
  "Our bureau supports this paragraph, but asks for more time to connect the smaller border posts, as discussed last year.";

/** The web app waits this long before it repeats a query after an event, in milliseconds. */
const REFETCH_DELAY = 300;
/** A subscription to events does not say when it has started. */
const SUBSCRIBING_MS = 1_500;

/** A live query whose variables are among `id`, `conferenceId` and `locale`. */
export interface LiveRequest {
  readonly query: string;
  readonly patches: boolean;
}

/** Returns the value of a field in an event, a whole result or a patch, without parsing it. */
export function numberIn(message: string, field: string): number | null {
  const found = new RegExp(`["/]${field}(?:","value)?":(\\d+)`).exec(message);
  return found && Number(found[1]);
}

/** Devices that write to a server and count the events that they receive. */
export class Crowd {
  /** The newest event of the counted type that the first device has received. */
  lastMessage = "";
  protected readonly counts = new Map<Device, number>();

  constructor(
    readonly phones: readonly Device[],
    readonly screens: readonly Device[],
  ) {}

  get devices(): Device[] {
    return [...this.phones, ...this.screens];
  }

  get bytesToPhones(): number {
    return this.phones.reduce((sum, { receivedBytes }) => sum + receivedBytes, 0);
  }

  /** Each phone votes at a random moment. Resolves when every device has the last totals. */
  vote(ballotId: string, milliseconds: number): Promise<void> {
    return this.write("VoteCastEvent", this.phones.length, async (index) => {
      await sleep(Math.random() * milliseconds);
      const input = {
        ballotId,
        choice: index % 5 ? "FOR" : "AGAINST",
        expectedMode: "RECORDED",
        idempotencyKey: randomUUID(),
      };
      await this.phones[index]!.send("DelegateCastVote", { input });
    });
  }

  /** The phones comment in turn, at even intervals. */
  comment(recommendationId: string, count: number, milliseconds: number): Promise<void> {
    return this.write("CommentPostedEvent", count, async (index) => {
      await sleep((index * milliseconds) / count);
      const input = { recommendationId, parentId: null, body: COMMENT, idempotencyKey: randomUUID() };
      await this.phones[index % this.phones.length]!.send("CommentsPost", { input });
    });
  }

  close(): void {
    for (const device of this.devices) device.close();
  }

  /** Called with each counted event. */
  protected received(device: Device, message: string): void {
    this.counts.set(device, this.counts.get(device)! + 1);
    if (device === this.phones[0]) this.lastMessage = message;
  }

  private async write(type: string, count: number, send: (index: number) => Promise<void>): Promise<void> {
    for (const device of this.devices) {
      this.counts.set(device, 0);
      device.onEvent = (message) => message.includes(`"${type}"`) && this.received(device, message);
    }
    await Promise.all(Array.from({ length: count }, (_, index) => send(index)));
    const isComplete = (): boolean => [...this.counts.values()].every((received) => received === count);
    for (let waited = 0; !isComplete() && waited < 10_000; waited += 20) await sleep(20);
    const failure = this.devices.find((device) => device.failure)?.failure;
    if (failure || !isComplete()) throw new Error(failure ?? `Not every device has received ${count} of ${type}.`);
  }
}

/**
 * An open round table with phones, the facilitator's page and a hall screen. They send what the web app sends;
 * test/web/watching.test.ts checks that a real phone sends no more.
 */
export class Room extends Crowd {
  /** When the facilitator received each vote of the last ballot, in milliseconds since 1970. */
  voteArrivals: number[] = [];
  /** Each ends the subscription with which a device follows the round table. */
  private readonly feeds = new Map<Device, () => void>();

  private constructor(
    phones: readonly Device[],
    private readonly chair: Device,
    readonly hall: Device,
    readonly secretariat: Device,
    readonly id: string,
    readonly agendaItemId: string,
  ) {
    super(phones, [chair, hall]);
  }

  static async open(
    port: number,
    region: string,
    size: number,
    locales: readonly string[] = LOCALES,
    root?: string,
  ): Promise<Room> {
    const client = new DemoClient(port);
    const signIn = async (code: string, locale?: string): Promise<Device> =>
      new Device(port, await client.token(code), locale, root);
    const roundTable = await client.roundTable(region);
    const { id } = roundTable;
    const item = roundTable.agendaItems.find(({ recommendations }) => recommendations.length > 0)!;
    const chair = await signIn(`demo-facilitator-${region}`);
    await chair.send("FacilitatorOpenRoundTable", { input: { roundTableId: id } });
    await chair.send("FacilitatorTakeUpAgendaItem", { input: { agendaItemId: item.id } });
    const phones: Device[] = [];
    for (const [index, code] of headCodesOf(roundTable).entries()) {
      // All are present, because a ballot needs a quorum.
      const phone = await signIn(code, locales[index % locales.length]);
      await phone.send("DelegateCheckIn", { input: { roundTableId: id } });
      if (index < size) phones.push(phone);
      else phone.close();
    }
    const { accessCode } = await chair.send<{ accessCode: string }>("FacilitatorOpenHallScreen", {
      input: { roundTableId: id },
    });
    const hall = await signIn(accessCode, locales[1]);
    const room = new Room(phones, chair, hall, await signIn("demo-secretariat"), id, item.id);
    await room.follow(chair, "FacilitatorRoundTable", { withOutlook: true, withVoters: true });
    await room.follow(hall, "HallRoundTable", { withOutlook: false, withVoters: true });
    for (const phone of phones) {
      const after = await room.follow(phone, "DelegateRoundTable", { withOutlook: false, withVoters: false });
      phone.subscribe("DelegateOwnEvents", { roundTableId: id, after });
      phone.subscribe("OwnNoticeChanges", { locale: phone.locale });
      await phone.send("DelegateSetLanguage", { input: { roundTableId: id, locale: phone.locale } });
    }
    return room;
  }

  /** From now on the phones follow this live query; or, without one, the events again. */
  async switchPhonesTo(live: LiveRequest | null, onMessage?: (phone: Device, message: string) => void): Promise<void> {
    const ofEvents = { roundTableId: this.id, filterBy: MAIN_FILTER, withOutlook: false, withVoters: false };
    const page = { id: this.id, locale: "EN" };
    const { conference } = await this.chair.send<{ conference: { id: string } }>("FacilitatorRoundTable", page);
    for (const phone of this.phones) {
      const variables = { id: this.id, conferenceId: conference.id, locale: phone.locale };
      const request = live
        ? { query: live.query, variables, extensions: { patches: live.patches } }
        : webRequest("RoundTableEvents", ofEvents);
      const receive = (message: string): void => {
        const voted = numberIn(message, "voted");
        if (voted !== null) this.counts.set(phone, voted);
        onMessage?.(phone, message);
      };
      this.feeds.get(phone)!();
      this.feeds.set(phone, phone.start(request, receive));
    }
    await sleep(SUBSCRIBING_MS);
  }

  /** Returns the id of a new text. */
  async propose(): Promise<string> {
    const input = {
      agendaItemId: this.agendaItemId,
      title: "A text",
      locale: "EN",
      text: Array(8).fill(COMMENT).join("\n\n"),
      idempotencyKey: randomUUID(),
    };
    return (await this.phones[0]!.send<{ recommendation: { id: string } }>("WritingProposeText", { input }))
      .recommendation.id;
  }

  /** Files a text in the other languages, which the plenary requires before a ballot. */
  async translate(recommendationId: string): Promise<void> {
    const { currentVersion } = await this.chair.send<{ currentVersion: { paragraphs: { paragraphId: string }[] } }>(
      "FacilitatorText",
      { id: recommendationId, locale: "EN" },
    );
    const paragraphs = currentVersion.paragraphs.map(({ paragraphId }) => ({ paragraphId, text: COMMENT }));
    for (const locale of LOCALES.slice(1)) {
      const input = { recommendationId, expectedVersion: 1, locale, title: "A text", paragraphs, isConformed: true };
      await this.secretariat.send("TextsFileTranslation", { input });
    }
  }

  /** Everybody opens a text with its comments. */
  async read(id: string): Promise<void> {
    for (const device of [...this.phones, this.chair]) {
      await device.send(device === this.chair ? "FacilitatorText" : "DelegateText", { id, locale: device.locale });
      await device.send("CommentsOfText", { id, after: null });
    }
  }

  /** A whole ballot, from its opening to the announcement of the result. */
  async holdBallot(recommendationId: string, milliseconds: number): Promise<void> {
    const { chair, hall, phones } = this;
    const input = { recommendationId, mode: "RECORDED", idempotencyKey: randomUUID() };
    const { ballot } = await chair.send<{ ballot: { id: string } }>("FacilitatorOpenBallot", { input });
    const loadBallot = (device: Device, name: string): Promise<unknown> =>
      device.send(name, { id: ballot.id, locale: device.locale });
    const loadText = (): Promise<unknown> =>
      chair.send("FacilitatorText", { id: recommendationId, locale: chair.locale });
    await Promise.all([
      ...phones.map((phone) => loadBallot(phone, "DelegateBallot")),
      loadBallot(chair, "FacilitatorBallot"),
      loadBallot(hall, "HallBallot"),
      loadText().then(loadText),
      sleep(REFETCH_DELAY).then(loadText),
    ]);
    this.voteArrivals = [];
    await this.vote(ballot.id, milliseconds);
    await chair.send("FacilitatorCloseBallot", { input: { ballotId: ballot.id } });
    for (const delay of [0, REFETCH_DELAY]) {
      await sleep(delay);
      await Promise.all([loadBallot(chair, "FacilitatorBallot"), loadText()]);
    }
    await chair.send("FacilitatorDeclareDecision", { input: { ballotId: ballot.id } });
    await sleep(REFETCH_DELAY);
    await Promise.all([loadBallot(hall, "HallBallot"), loadText()]);
  }

  override close(): void {
    super.close();
    this.secretariat.close();
  }

  protected override received(device: Device, message: string): void {
    super.received(device, message);
    if (device === this.chair) this.voteArrivals.push(Date.now());
    // The screens must receive each vote, and the phones only the totals.
    const voted = this.screens.includes(device) ? null : numberIn(message, "voted");
    if (voted !== null) this.counts.set(device, voted);
  }

  /** Loads a page and subscribes from its cursor, which it returns. */
  private async follow(device: Device, query: string, selection: object): Promise<string> {
    const { liveCursor } = await device.send<{ liveCursor: string }>(query, { id: this.id, locale: device.locale });
    await device.connect();
    const stop = device.subscribe("RoundTableEvents", {
      roundTableId: this.id,
      after: liveCursor,
      filterBy: MAIN_FILTER,
      withOutlook: false,
      ...selection,
    });
    this.feeds.set(device, stop);
    return liveCursor;
  }
}
