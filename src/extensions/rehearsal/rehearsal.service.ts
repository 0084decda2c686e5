import type { Database } from "../../platform/database/database.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../../domain/refusals.js";
import { RehearsalUnavailable } from "./rehearsal.errors.js";
import { mayRehearse } from "./rehearsal.policy.js";
import type { Rehearsal, RehearsalSettings } from "./rehearsal.types.js";
import { RehearsalState } from "./rehearsal.enums.js";

/** Runs simulated conferences, one at a time. Does not check permissions. */
export interface RehearsalRunner {
  /** The simulated conference that is running or ran last; null if there was none. */
  readonly current: Rehearsal | null;
  start(settings: RehearsalSettings): Rehearsal;
  /** Resolves when the simulation has stopped. */
  stop(): Promise<void>;
}

/** The minimum and maximum of each setting. */
const BOUNDS: Readonly<Record<keyof RehearsalSettings, readonly [number, number]>> = {
  delegationCount: [5, 196],
  speed: [1, 50],
  seed: [0, 2_147_483_647],
  agendaItemsPerRoundTable: [1, 8],
};

export class RehearsalService {
  constructor(
    private readonly database: Database,
    /** Null on a server without demo data. */
    private readonly runner: RehearsalRunner | null,
  ) {}

  /**
   * Returns the simulated conference that is running or ran last; null if there was none or the viewer may not start
   * one.
   */
  async current(viewer: Viewer): Promise<Rehearsal | null> {
    return this.runner && mayRehearse(viewer, await this.runsDemo(viewer)) ? this.runner.current : null;
  }

  async start(viewer: Viewer, settings: RehearsalSettings): Promise<Rehearsal> {
    const runner = await this.runnerFor(viewer);
    for (const [field, [least, most]] of Object.entries(BOUNDS)) {
      const value = settings[field as keyof RehearsalSettings];
      if (value < least || value > most)
        refuseInput("VALUE_OUT_OF_RANGE", field, `${field} must be a whole number from ${least} to ${most}.`);
    }
    if (runner.current?.state === RehearsalState.RUNNING)
      refuseState(
        "REHEARSAL_STATE",
        RehearsalState.RUNNING,
        "A simulated conference is already running. Stop it first, or wait until it ends.",
      );
    return runner.start(settings);
  }

  async stop(viewer: Viewer, rehearsalId: string): Promise<Rehearsal> {
    const runner = await this.runnerFor(viewer);
    const { current } = runner;
    if (current?.id !== rehearsalId.toLowerCase()) return refuse(new NotFound());
    if (current.state !== RehearsalState.RUNNING)
      refuseState(
        "REHEARSAL_STATE",
        current.state,
        `The simulated conference is ${current.state}. Only a RUNNING one can be stopped.`,
      );
    await runner.stop();
    return runner.current!;
  }

  /** Throws if the server or the viewer may not run simulated conferences. */
  private async runnerFor(viewer: Viewer): Promise<RehearsalRunner> {
    if (!this.runner) return refuse(new RehearsalUnavailable());
    if (!mayRehearse(viewer, await this.runsDemo(viewer)))
      refuseViewer(
        "DEMO_ONLY",
        "Only administrators and the secretariat of a demo conference may run simulated conferences.",
      );
    return this.runner;
  }

  private async runsDemo({ accountId }: Viewer): Promise<boolean> {
    const [row]: { found: boolean }[] = await this.database.read((tx) =>
      tx.query(
        `SELECT EXISTS (SELECT FROM participation p JOIN conference c ON c.id = p.conference_id
         WHERE p.account_id = $1 AND p.is_secretariat AND c.is_demo) AS found`,
        [accountId],
      ),
    );
    return row!.found;
  }
}
