import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "../../support/seeded-random.js";
import type { Network } from "../network.js";

/** A document can begin with its fragments. */
const REQUESTS = { query: /(?:"query":"|\\n)query (?!WebServerTime)(\w+)/, script: /^GET \S*\/(hall-\S+\.js)[ ?]/m };
const CUT_MS = 2_000;

/** What happens to the next request of a kind. */
export interface Trap {
  readonly request: keyof typeof REQUESTS;
  readonly fault: "cut" | "no answer";
}

/** The faults of the connection of one device. */
export class Wifi {
  /** The faults since the last call of `takeLog`. */
  private readonly log: string[] = [];
  private trap: Trap | null = null;
  private outage: Promise<void> | null = null;

  constructor(
    readonly network: Network,
    private readonly hasWebSockets: boolean,
  ) {
    this.reconnect();
    network.loseAnswers((sent) => this.springs(sent));
  }

  get hasTrap(): boolean {
    return this.trap !== null;
  }

  setTrap(trap: Trap): void {
    this.trap = trap;
  }

  /** Delays have a generator of their own, because the number of packets differs between runs. */
  slowDown(seed: number): void {
    const random = new SeededRandom(seed);
    this.network.setDelay(() => (random.maybe(0.2) ? random.int(1, 800) : 0));
  }

  /** Closes all connections, and refuses new ones for two seconds. */
  cut(): void {
    if (this.outage) return;
    this.log.push("cut");
    this.network.disconnect();
    this.outage = sleep(CUT_MS).then(() => this.reconnect());
  }

  /** Causes no further faults. A request without an answer never gets one. */
  async recover(): Promise<void> {
    this.trap = null;
    this.network.setDelay(() => 0);
    await this.outage;
  }

  takeLog(): string {
    return this.log.splice(0).join(", ") || "none";
  }

  private springs(sent: string): boolean {
    const { trap } = this;
    const name = trap && REQUESTS[trap.request].exec(sent)?.[1];
    if (!trap || !name) return false;
    this.trap = null;
    this.log.push(`no answer to ${name}`);
    if (trap.fault === "cut") this.cut();
    return true;
  }

  private reconnect(): void {
    this.outage = null;
    this.network.restore();
    if (!this.hasWebSockets) this.network.blockWebSockets("refuse");
  }
}
