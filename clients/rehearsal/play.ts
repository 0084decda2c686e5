import { setMaxListeners } from "node:events";
import { Api, ApiError } from "./api.js";
import { arrangeMeetings, requestMeetings } from "./bilaterals.js";
import { announcePlenary } from "./discussion.js";
import { DraftingRoom } from "./drafting-room.js";
import { publishConclusions } from "./conclusions.js";
import { playConsultation } from "./consultation.js";
import { playFollowUp } from "./follow-up.js";
import { Statistics, type Summary } from "./statistics.js";
import { Pace, Stopped } from "./pace.js";
import type { Person } from "./person.js";
import { scriptFingerprint, writeScript } from "./script.js";
import type { RoundTableScript, Script } from "./script-types.js";
import { type Access, createConference, type CreatedConference } from "./setup.js";
import { playPlenary, playRegionalRoundTable } from "./sitting.js";
import type { RoundTable } from "./round-table.js";
import { Simulation } from "./simulation.js";
import { estimateMutations } from "./progress-estimate.js";
import { EventWatcher } from "./event-watcher.js";

export interface RehearsalOptions {
  /** The address of the GraphQL API, for example http://127.0.0.1:4000/graphql. */
  readonly url: string;
  /** How many delegations take part, 5 to 196. */
  readonly delegations: number;
  /** How many times faster than real time, 1 to 50. */
  readonly speed: number;
  readonly seed: number;
  /** Agenda items of each regional round table, 1 to 8. */
  readonly rounds: number;
  /** Which round tables are played: `tables` are the regional ones. */
  readonly only: "all" | "tables" | "plenary";
  /** The access code of an administrator of the server. */
  readonly administratorCode: string;
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: Progress) => void;
}

export interface Progress {
  /** Whether `message` is new. If false, only the counts have changed. */
  readonly isNews: boolean;
  /** The code of the round table where it happened, or an empty string. */
  readonly roundTable: string;
  /** The last thing that happened. */
  readonly message: string;
  readonly mutations: number;
  /** The estimated part of the script that has been played, 0 to 1. */
  readonly share: number;
  readonly conferenceId: string | null;
  /** Ids of the round tables by code; empty until the conference exists. */
  readonly roundTables: Readonly<Record<string, string>>;
  /** Access codes for watching and taking part; empty until the conference exists. */
  readonly access: readonly Access[];
}

export interface Outcome {
  readonly state: "FINISHED" | "STOPPED" | "FAILED";
  /** The fingerprint of the script: the same for the same options and seed. */
  readonly script: string;
  readonly conferenceId: string | null;
  readonly summary: Summary;
}

/** The minimum time between two reports without a new message, in milliseconds. */
const REPORT_INTERVAL_MS = 500;

/** Plays a simulated conference through the public API, until it is over or `signal` aborts. Never throws. */
export async function play(options: RehearsalOptions): Promise<Outcome> {
  const script = writeScript(options);
  const statistics = new Statistics();
  const run = new Rehearsal(options, script, statistics);
  let state: Outcome["state"] = "FINISHED";
  try {
    await run.play();
  } catch (error) {
    state = error instanceof Stopped ? "STOPPED" : "FAILED";
    if (state === "FAILED") statistics.addError(error instanceof Error ? error.message : String(error));
    if (!(error instanceof Stopped || error instanceof ApiError)) statistics.addError(String((error as Error).stack));
  }
  run.end();
  return {
    state,
    script: scriptFingerprint(script),
    conferenceId: run.conference?.conferenceId ?? null,
    summary: statistics.summary(),
  };
}

class Rehearsal {
  conference: CreatedConference | null = null;
  private readonly pace: Pace;
  private readonly api: Api;
  private roundTables: readonly RoundTable[] = [];
  private readonly watchers: (EventWatcher | DraftingRoom)[] = [];
  private last = { roundTable: "", message: "" };
  private reportedAt = 0;
  private readonly total: number;
  private done = 0;

  constructor(
    private readonly options: RehearsalOptions,
    private readonly script: Script,
    private readonly statistics: Statistics,
  ) {
    const signal = options.signal ?? new AbortController().signal;
    setMaxListeners(0, signal); // every pause adds a listener
    this.pace = new Pace(options.speed, signal);
    this.api = new Api(options.url, statistics, signal);
    this.total = estimateMutations(script, options.only);
  }

  async play(): Promise<void> {
    const { script, options } = this;
    this.conference = await createConference(this.api, script, options.administratorCode);
    const { api, pace, statistics } = this;
    const report = (roundTable: string, message: string): void => this.reportMessage(roundTable, message);
    const simulation = new Simulation(api, pace, statistics, this.conference.people, report, () => this.count());
    this.roundTables = await Promise.all([...script.tables, script.plenary].map((one) => this.enter(simulation, one)));
    const [tables, plenary] = [this.roundTables.slice(0, -1), this.roundTables.at(-1)!];
    this.reportMessage(
      "",
      `${script.delegations.length} delegations are invited to rehearsal ${this.conference.number}`,
    );
    const accreditation = this.acceptCredentials(simulation);
    accreditation.catch(() => undefined); // awaited below, unless the simulation ends first
    if (options.only === "all") await this.playBefore(simulation);
    if (options.only !== "plenary")
      await waitForAll(
        tables.map((roundTable, at) =>
          playRegionalRoundTable(roundTable, script.tables[at]!, script.breakouts[at]!, plenary.items),
        ),
      );
    await accreditation;
    if (options.only === "tables") return;
    await announcePlenary(simulation, this.conference.conferenceId);
    await playPlenary(plenary, script.plenary, script.presentation);
    await publishConclusions(plenary, this.conference.conferenceId);
    if (options.only === "all") await playFollowUp(simulation, this.conference, script.year.actions);
  }

  /** Plays what happens before the sittings. */
  private async playBefore(simulation: Simulation): Promise<void> {
    const { conferenceId } = this.conference!;
    const delegations = await this.delegations(simulation, simulation.person("secretariat"));
    const delegationIds = new Map(delegations.map(({ id, country }) => [country?.code.toLowerCase() ?? "", id]));
    const { answers, meetings } = this.script.year;
    const subjects = this.script.plenary.items.map(({ subject }) => subject);
    await waitForAll([
      playConsultation(simulation, { conferenceId, subjects, answers, delegationIds }, this.roundTables),
      requestMeetings(simulation, meetings, delegationIds),
    ]);
    await arrangeMeetings(simulation, conferenceId);
  }

  end(): void {
    for (const watcher of this.watchers) watcher.end();
    this.api.close();
  }

  /** Looks up the ids of a round table as its facilitator and starts to follow its events. */
  private async enter(simulation: Simulation, { ref, code }: RoundTableScript): Promise<RoundTable> {
    const chair: Person = simulation.person(`facilitator-${ref}`);
    const { viewer } = await chair.query<{
      viewer: {
        facilitatedRoundTables: {
          id: string;
          liveCursor: string;
          agendaVersion: number;
          agendaItems: { id: string; title: string }[];
        }[];
      };
    }>("FacilitatedRoundTables");
    const { id, liveCursor, agendaVersion, agendaItems } = viewer.facilitatedRoundTables[0]!;
    const watcher = new EventWatcher(await chair.session(), { id, liveCursor }, this.statistics);
    const { seed, delegations } = this.script;
    const simulated = new Set(delegations.filter(({ isFree }) => !isFree).map((one) => one.ref));
    const room = new DraftingRoom(simulation, { id, code, liveCursor, chair, simulated, seed }, await chair.session());
    this.watchers.push(watcher, room);
    const items = new Map(agendaItems.map((item) => [item.title, item.id]));
    return { simulation, id, code, chair, watcher, room, items, agendaVersion };
  }

  private async acceptCredentials(simulation: Simulation): Promise<void> {
    const officer = simulation.person("credentials-officer");
    const pending = new Set(this.script.pending.map((ref) => ref.toUpperCase()));
    for (const { id, country } of await this.delegations(simulation, officer)) {
      if (!pending.has(country?.code ?? "")) continue;
      await simulation.pace.pause(20);
      const decision = { delegationId: id, decision: "ACCEPTED", reason: "The original has arrived." };
      await simulation.mutate(officer, "DecideCredentials", decision);
    }
  }

  private async delegations(
    simulation: Simulation,
    viewer: Person,
  ): Promise<readonly { id: string; country: { code: string } | null }[]> {
    const { conferenceId } = this.conference!;
    const result = await simulation.query<{
      conference: { delegations: { id: string; country: { code: string } | null }[] } | null;
    }>(viewer, "Accreditation", { conferenceId });
    return result?.conference?.delegations ?? [];
  }

  private count(): void {
    this.done += 1;
    if (performance.now() - this.reportedAt > REPORT_INTERVAL_MS) this.report(false);
  }

  private reportMessage(roundTable: string, message: string): void {
    this.last = { roundTable, message };
    this.report(true);
  }

  private report(isNews: boolean): void {
    this.reportedAt = performance.now();
    this.options.onProgress?.({
      ...this.last,
      isNews,
      mutations: this.statistics.mutations,
      share: Math.min(1, this.done / this.total),
      conferenceId: this.conference?.conferenceId ?? null,
      roundTables: Object.fromEntries(this.roundTables.map(({ code, id }) => [code, id])),
      access: this.conference?.access ?? [],
    });
  }
}

/** Waits for all promises before it throws, so that nothing continues after the end of the simulation. */
async function waitForAll(work: readonly Promise<void>[]): Promise<void> {
  const ended = await Promise.allSettled(work);
  const failed = ended.find((one) => one.status === "rejected");
  if (failed) throw failed.reason;
}
