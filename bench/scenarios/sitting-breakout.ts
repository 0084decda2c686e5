import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Device } from "../device.js";
import type { Room } from "./sitting-room.js";

export interface BreakoutSize {
  readonly ideas: number;
  readonly supports: number;
  readonly milliseconds: number;
}

const IDEA: Readonly<Record<string, string>> = {
  EN: "Many of our land posts cannot query the databases. They telephone the bureau, and travellers wait.",
  FR: "Beaucoup de nos postes ne peuvent pas interroger les bases. Ils appellent le bureau, et les voyageurs attendent.",
  ES: "Muchos de nuestros puestos no pueden consultar las bases de datos. Llaman a la oficina, y los viajeros esperan.",
  AR: "لا تستطيع مراكز برية كثيرة لدينا البحث في قواعد البيانات، فتتصل بالمكتب وينتظر المسافرون.",
};

/** Numbers the ideas of all breakouts, so that no wording occurs twice. */
let ideaCount = 0;

/** After its user has done something, a phone waits this long and then marks the ideas as read, in milliseconds. */
const READ_DELAY = 2_000;

interface BreakoutEvent {
  readonly idea?: { readonly body: string };
  readonly ideas?: readonly { readonly id: string; readonly supportCount: number }[];
  readonly changes?: readonly { readonly ideaId: string }[];
}

/** A breakout in which the phones of a room post and support ideas, at even intervals. */
export class BreakoutRun {
  /** The ideas and supports that have reached the facilitator. */
  private changeCount = 0;
  private readonly ideaIds: Promise<string>[] = [];
  private readonly supportCounts = new Map<string, number>();
  private readonly readMarks = new Map<Device, Promise<unknown>>();
  private newestIdeaId = "";
  private readonly messageCounts = new Map<Device, number>();
  private readonly subscriptions: (() => void)[] = [];

  private constructor(
    private readonly room: Room,
    private readonly breakoutId: string,
    private readonly size: BreakoutSize,
  ) {}

  /** Opens a breakout, which every device loads and follows. */
  static async open(room: Room, agendaItemId: string, size: BreakoutSize): Promise<BreakoutRun> {
    const chair = room.screens[0]!;
    const { breakout } = await chair.send<{ breakout: { id: string } }>("BoardOpenBreakout", {
      input: { agendaItemId },
    });
    const run = new BreakoutRun(room, breakout.id, size);
    for (const device of room.devices) {
      const { agendaItem } = await device.send<{ agendaItem: { roundTable: { liveCursor: string } } }>("Breakout", {
        id: breakout.id,
      });
      const variables = { roundTableId: room.id, agendaItemId, after: agendaItem.roundTable.liveCursor };
      const stop = device.subscribe("BreakoutEvents", variables, (message) => {
        run.messageCounts.set(device, (run.messageCounts.get(device) ?? 0) + 1);
        if (device === chair) run.receive(message);
      });
      run.subscriptions.push(stop);
    }
    return run;
  }

  /** Throws unless every device has received every event, and each idea and each support was counted once. */
  async play(): Promise<void> {
    const { ideas, supports, milliseconds } = this.size;
    const expected = new Map<string, number>();
    const requests: Promise<unknown>[] = [];
    const start = performance.now();
    const waitFor = (share: number): Promise<void> => sleep(start + share * milliseconds - performance.now());
    const supportsBefore = (idea: number): number => Math.floor((idea * supports) / ideas);
    for (let idea = 0; idea < ideas; idea += 1) {
      await waitFor(idea / ideas);
      this.ideaIds.push(this.post(idea));
      const count = supportsBefore(idea + 1) - supportsBefore(idea);
      for (let n = 1; n <= count; n += 1) {
        const supported = waitFor((idea + 1 + n / count) / ideas).then(async () => {
          const ideaId = await this.ideaIds[idea]!;
          expected.set(ideaId, count);
          await this.send(idea + n, "BreakoutSupportIdea", { ideaId, isSupported: true });
        });
        supported.catch(() => undefined); // thrown below
        requests.push(supported);
      }
    }
    await Promise.all([...this.ideaIds, ...requests]);
    await Promise.all(this.readMarks.values());
    await this.check(expected);
  }

  /** The devices leave the breakout. */
  readonly stop = (): void => this.subscriptions.forEach((stop) => stop());

  private post(index: number): Promise<string> {
    const { locale } = this.room.phones[index % this.room.phones.length]!;
    const body = `${(ideaCount += 1)}: ${IDEA[locale]}`;
    const input = { breakoutId: this.breakoutId, kind: "CHALLENGE", body, locale, idempotencyKey: randomUUID() };
    const id = this.send(index, "BreakoutPostIdea", input).then(({ idea }) => (this.newestIdeaId = idea.id));
    id.catch(() => undefined); // thrown by play()
    return id;
  }

  private send(phone: number, name: string, input: object): Promise<{ idea: { id: string } }> {
    const { phones } = this.room;
    const device = phones[phone % phones.length]!;
    if (!this.readMarks.has(device)) this.readMarks.set(device, this.markAsRead(device));
    return device.send(name, { input });
  }

  private async markAsRead(device: Device): Promise<void> {
    await sleep(READ_DELAY);
    await device.send("UnreadMarkIdeas", { input: { ideaId: this.newestIdeaId } }).catch((error: Error) => {
      device.failure ??= error.message;
    });
    this.readMarks.delete(device);
  }

  private receive(message: string): void {
    const { payload } = JSON.parse(message) as { payload: { data: { roundTableEvents: BreakoutEvent } } };
    const { idea, ideas = [], changes = [] } = payload.data.roundTableEvents;
    for (const { id, supportCount } of ideas) this.supportCounts.set(id, supportCount);
    this.changeCount += idea ? 1 : changes.length;
  }

  private async check(expected: ReadonlyMap<string, number>): Promise<void> {
    const { devices } = this.room;
    const total = this.size.ideas + this.size.supports;
    const isComplete = (): boolean =>
      this.changeCount === total && new Set(devices.map((device) => this.messageCounts.get(device))).size === 1;
    for (let waited = 0; !isComplete() && waited < 10_000; waited += 20) await sleep(20);
    const failure = devices.find((device) => device.failure)?.failure;
    if (failure || !isComplete()) throw new Error(failure ?? `Of ${total} changes, ${this.changeCount} have arrived.`);
    for (const [id, count] of expected)
      if (this.supportCounts.get(id) !== count)
        throw new Error(`An idea shows ${this.supportCounts.get(id)} supporters instead of ${count}.`);
  }
}
