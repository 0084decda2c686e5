import { randomUUID } from "node:crypto";
import { EventEmitter, once } from "node:events";
import type { Device } from "../device.js";
import type { Room, WithId } from "./room.js";
import type { Venue } from "./venue.js";

export type TapKind = "vote" | "idea" | "support" | "comment";

const LONGEST_WAIT_MS = 20_000;
const ELIGIBLE = "query ($id: ID!) { ballot(id: $id) { eligibleDelegations { id delegation { country { code } } } } }";

interface Eligible extends WithId {
  readonly delegation: { readonly country: { readonly code: string } };
}

/** From the request to the chair's socket. */
export interface Delay {
  readonly kind: TapKind;
  readonly milliseconds: number;
}

/** What the phones of a room do. Each tap resolves when its event has reached the chair. */
export class Taps {
  readonly delays: Delay[] = [];
  /** The confirmed idempotency keys of each ballot. */
  private readonly votes = new Map<string, string[]>();
  private readonly received: { readonly message: string; readonly at: number }[] = [];
  private readonly arrivals = new EventEmitter().setMaxListeners(0);
  private turn = 0;

  constructor(
    private readonly venue: Venue,
    readonly room: Room,
  ) {
    room.chair.onEvent = (message) => {
      this.received.push({ message, at: performance.now() });
      this.arrivals.emit("event");
    };
  }

  /** Returns the phone that has tapped. */
  async discuss(kind: Exclude<TapKind, "vote">): Promise<Device> {
    const { room } = this;
    if (kind === "support") {
      const { phone, ideaId } = room.nextSupport();
      const input = { ideaId, isSupported: true };
      await this.measure(kind, () => phone.mutate("BreakoutSupportIdea", input).then(() => `"ideaId":"${ideaId}"`));
      return phone;
    }
    const phone = room.phone(this.turn++);
    await this.measure(kind, () => (kind === "idea" ? room.postIdea(phone) : room.postComment(phone)));
    return phone;
  }

  /** Holds a ballot. `schedule` gets a tap for each delegation. */
  async holdBallot(textId: string, schedule: (taps: (() => Promise<void>)[]) => Promise<unknown>): Promise<void> {
    const { room } = this;
    const ballotId = await room.openBallot(textId);
    const ballot = await room.chair.device.request<{ eligibleDelegations: Eligible[] }>(ELIGIBLE, { id: ballotId });
    this.votes.set(ballotId, []);
    const vote = async ({ id, delegation }: Eligible): Promise<string> => {
      const index = room.seating.countries.indexOf(delegation.country.code);
      const input = {
        ballotId,
        choice: index % 5 ? "FOR" : "AGAINST",
        expectedMode: "RECORDED",
        idempotencyKey: randomUUID(),
      };
      await room.phone(index).mutate("DelegateCastVote", input);
      this.votes.get(ballotId)!.push(input.idempotencyKey);
      return id;
    };
    await schedule(ballot.eligibleDelegations.map((eligible) => () => this.measure("vote", () => vote(eligible))));
    await room.decide(ballotId, textId);
  }

  /** Throws if a vote is lost or doubled, in the database or on the chair's socket. */
  async finish(): Promise<void> {
    this.room.chair.onEvent = () => undefined;
    for (const [ballotId, keys] of this.votes) await this.venue.cluster.checkVotes(ballotId, keys);
    const confirmed = [...this.votes.values()].flat().length;
    const events = this.received.filter(({ message }) => message.includes('"VoteCastEvent"')).length;
    if (events !== confirmed) throw new Error(`A chair has received ${events} events for ${confirmed} votes.`);
  }

  /** `send` returns a text that identifies the event, which may arrive before the response. */
  private async measure(kind: TapKind, send: () => Promise<string>): Promise<void> {
    const sentAt = performance.now();
    const earlier = this.received.length;
    const text = await this.venue.attempt(send());
    if (text === null) return;
    const signal = AbortSignal.timeout(LONGEST_WAIT_MS);
    while (!signal.aborted) {
      const event = this.received.slice(earlier).find(({ message }) => message.includes(text));
      if (event) return void this.delays.push({ kind, milliseconds: event.at - sentAt });
      await once(this.arrivals, "event", { signal }).catch(() => undefined);
    }
    throw new Error(`The event of a confirmed ${kind} has not reached the chair.`);
  }
}
