import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { ConferenceLoader } from "../domain/conference-import/conference-loader.service.js";
import type { DemoLanguage } from "../extensions/rehearsal/demo/live-demo-files.rules.js";
import {
  hasEnded,
  hasFacilitator,
  hasLostCodes,
  isSplit,
  type LiveDemoConference,
  loadLiveDemo,
} from "../extensions/rehearsal/demo/live-demo.js";
import type { Database } from "../platform/database/database.js";
import { RequestError } from "../platform/graphql/errors.js";
import { packageRoot } from "../platform/package-root.js";

/** In milliseconds. */
export const DEMO_INTERVALS = {
  /** Looks who follows the live meeting of the demo. */
  checkDemoAudience: 500,
  /** A visitor keeps a role for this long without a subscription, for example while a page loads. */
  demoAbsence: 8_000,
  /** Its process ends if nobody has followed it for this long. */
  demoIdle: 15_000,
  /** After this time without an audience, a visitor gets a new meeting. */
  demoStale: 600_000,
  /** How long a second of the meeting lasts. */
  demoSecond: 1_000,
};

interface Dependencies {
  readonly database: Database;
  readonly loader: ConferenceLoader;
  /** Returns the accounts that have a subscription to one of these topics on this node. */
  readonly subscribersOf: (topicIds: readonly string[]) => ReadonlySet<string>;
  /** The address of the API. */
  readonly url: () => string;
  readonly intervals: typeof DEMO_INTERVALS;
  readonly log: (message: string, error: unknown) => void;
}

/** What the first split has created. */
interface Opening {
  /** The regional round tables. */
  readonly roundTableIds: readonly string[];
  /** The one of them in which visitors take part, and the access code of its hall screen. */
  readonly visitedId: string;
  readonly hallCode: string;
  readonly plenaryHallCode: string;
}

/** A meeting that visitors can enter. */
export type ReadyMeeting = LiveDemoConference & Opening;

/** The messages of clients/rehearsal/demo/child-process.ts. */
interface Report {
  readonly opening?: Opening;
  readonly isOver?: boolean;
}

/** How long a new meeting may take to begin, and its process to end. */
const START_TIMEOUT_MS = 120_000;
const STOP_TIMEOUT_MS = 30_000;
const SEATING_TIMEOUT_MS = 30_000;

/** The facilitator of the region in which visitors take part. */
export const VISITED_FACILITATOR = "facilitator-africa";

/**
 * The live meeting of the demo. A separate process plays it through the public API, but only while somebody has a
 * subscription to it. Each new meeting is a new edition of an invented conference, so nothing is ever deleted.
 */
export class DemoMeeting {
  private meeting: ReadyMeeting | null = null;
  private isOver = false;
  private language: DemoLanguage = "en";
  private child: ChildProcess | null = null;
  private ended: Promise<void> = Promise.resolve();
  private followedAt = 0;
  /** When a visitor last played each person, by their refs. */
  private readonly playedAt = new Map<string, number>();
  /** Visitors enter one after the other, so that two clicks begin one meeting. */
  private entries: Promise<unknown> = Promise.resolve();
  private timer: NodeJS.Timeout | undefined;
  private isClosed = false;

  constructor(private readonly dependencies: Dependencies) {}

  /** Returns the meeting that is under way, or begins one. From now on its texts are drafted in the chosen language. */
  enter(ref: string | undefined, chosen?: DemoLanguage): Promise<ReadyMeeting & { readonly isSplit: boolean }> {
    const entry = this.entries.then(async () => {
      const language = chosen ?? this.language;
      const running = (await this.mayBeJoined(language)) ? this.meeting : null;
      this.language = language;
      const meeting = running ?? (await this.begin());
      if (ref === VISITED_FACILITATOR) await this.seatFacilitator(meeting);
      this.noteEntry(ref);
      return { ...meeting, isSplit: await isSplit(this.dependencies.database, meeting) };
    });
    this.entries = entry.catch(() => undefined);
    return entry;
  }

  /** Returns the plenary of the meeting that is being played or has come to its end. Null if there is none, or it has broken off. */
  async plenaryId(): Promise<string | null> {
    const { meeting, isOver } = this;
    return meeting && (!isOver || (await hasEnded(this.dependencies.database, meeting))) ? meeting.plenaryId : null;
  }

  async stop(): Promise<void> {
    this.isClosed = true;
    clearInterval(this.timer);
    this.child?.kill("SIGKILL");
    await Promise.all([this.ended, this.entries]);
  }

  private noteEntry(ref: string | undefined): void {
    this.followedAt = performance.now();
    if (ref) this.playedAt.set(ref, this.followedAt);
    this.checkAudience();
  }

  /** The simulated chair appoints the facilitator of a region when a visitor plays them. */
  private async seatFacilitator({ visitedId }: ReadyMeeting): Promise<void> {
    const end = performance.now() + SEATING_TIMEOUT_MS;
    while (!this.isClosed && !this.isOver && performance.now() < end) {
      if (await hasFacilitator(this.dependencies.database, visitedId)) return;
      this.noteEntry(VISITED_FACILITATOR);
      await sleep(200);
    }
  }

  private async mayBeJoined(language: DemoLanguage): Promise<boolean> {
    const { database, intervals } = this.dependencies;
    // A visitor can see the end before the process reports it.
    if (!this.meeting || this.isOver || (await hasEnded(database, this.meeting))) return false;
    // A visitor who has just entered has no subscription yet, but must not lose the meeting to one with another language.
    const patience = language === this.language ? intervals.demoStale : intervals.demoIdle;
    return performance.now() - this.followedAt < patience && !(await hasLostCodes(database, this.meeting.conferenceId));
  }

  private async begin(): Promise<ReadyMeeting> {
    const { loader, intervals } = this.dependencies;
    this.meeting = null;
    this.playedAt.clear();
    clearInterval(this.timer);
    this.child?.kill("SIGKILL");
    await this.ended;
    const conference = await loadLiveDemo(loader, packageRoot(), this.language);
    const opening = this.isClosed ? null : await this.startProcess(conference, true);
    if (opening === null || this.isClosed)
      throw new RequestError(
        "UNAVAILABLE",
        "The simulated meeting could not begin. The log of the server has the cause.",
      );
    this.isOver = false;
    this.meeting = { ...conference, ...opening };
    this.timer = setInterval(() => this.checkAudience(), intervals.checkDemoAudience).unref();
    return this.meeting;
  }

  private checkAudience(): void {
    const { meeting, child } = this;
    if (!meeting || this.isClosed) return;
    const followers = this.followers();
    if (followers.size > 0) this.followedAt = performance.now();
    const isWanted = performance.now() - this.followedAt < this.dependencies.intervals.demoIdle;
    if (!child && isWanted && !this.isOver) void this.startProcess(meeting, false);
    else if (child?.connected && isWanted) child.send({ audience: this.audience(meeting) });
    else if (child?.connected) {
      child.disconnect();
      setTimeout(() => child.kill("SIGKILL"), STOP_TIMEOUT_MS).unref();
    }
  }

  /** Resolves when a new meeting has begun; otherwise to null at the end. */
  private startProcess(conference: LiveDemoConference, isNew: boolean): Promise<Opening | null> {
    const { url, intervals, log } = this.dependencies;
    const module = join(packageRoot(), "dist/clients/rehearsal/demo/child-process.js");
    const child = fork(module, { env: {}, execArgv: [], stdio: ["ignore", "ignore", "pipe", "ipc"] });
    this.child = child;
    const problems = text(child.stderr!).catch(String);
    const timeout = isNew ? setTimeout(() => child.kill("SIGKILL"), START_TIMEOUT_MS) : undefined;
    this.ended = new Promise<void>((resolve) => {
      // Not `once`: each message to a process that has just ended is an error.
      child.on("error", () => child.pid === undefined && resolve());
      child.once("exit", () => resolve());
    }).then(async () => {
      clearTimeout(timeout);
      const problem = await problems;
      if (problem) log("the live meeting of the demo had errors", new Error(problem));
      // A process that fails would otherwise be started again and again.
      if (child.exitCode !== 0) this.isOver = true;
      this.child = null;
    });
    const meeting = { ...conference, url: url(), speed: 1_000 / intervals.demoSecond, isNew };
    child.send({ meeting, audience: this.audience(conference) });
    return new Promise((resolve) => {
      void this.ended.then(() => resolve(null));
      child.on("message", ({ opening, isOver }: Report) => {
        if (isOver) this.isOver = true;
        if (!opening) return;
        clearTimeout(timeout);
        resolve(opening);
      });
    });
  }

  private audience({ people }: LiveDemoConference): object {
    const followers = this.followers();
    const now = performance.now();
    for (const [ref, { accountId }] of Object.entries(people))
      if (followers.has(accountId)) this.playedAt.set(ref, now);
    const visitors = [...this.playedAt].flatMap(([ref, at]) =>
      now - at < this.dependencies.intervals.demoAbsence ? ref : [],
    );
    return { locale: this.language.toUpperCase(), visitors };
  }

  private followers(): ReadonlySet<string> {
    const { meeting } = this;
    return this.dependencies.subscribersOf(meeting ? [meeting.plenaryId, ...meeting.roundTableIds] : []);
  }
}
