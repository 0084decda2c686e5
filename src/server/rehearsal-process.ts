import { type ChildProcess, fork } from "node:child_process";
import type { AddressInfo, Server } from "node:net";
import { join } from "node:path";
import type { RehearsalRunner } from "../extensions/rehearsal/rehearsal.service.js";
import type { Rehearsal, RehearsalAccess, RehearsalSettings } from "../extensions/rehearsal/rehearsal.types.js";
import { RehearsalState } from "../extensions/rehearsal/rehearsal.enums.js";
import { packageRoot } from "../platform/package-root.js";
import { uuidv7 } from "../platform/kernel/ids.js";

/** The messages of the process that plays the simulated conference (clients/rehearsal/child-process.ts). */
interface RehearsalProgress {
  readonly state: keyof typeof RehearsalState;
  readonly message: string;
  readonly mutationCount: number;
  readonly progress: number;
  readonly errorCount: number;
  readonly conferenceId: string | null;
  readonly access: readonly RehearsalAccess[];
}

/** The public access code of the demo data. Simulated conferences are therefore possible only with demo data. */
const ADMINISTRATOR_CODE = "demo-admin";
/** How long the process may take to stop before it is killed. */
const STOP_TIMEOUT_MS = 3_000;

/** Runs simulated conferences in a separate process, which uses the public API like any other client. */
export class RehearsalProcess implements RehearsalRunner {
  current: Rehearsal | null = null;
  private child: ChildProcess | null = null;
  private isStopping = false;
  private ended: Promise<void> = Promise.resolve();

  /** The server must listen before the first call of `start`. */
  constructor(private readonly server: () => Server) {}

  start(settings: RehearsalSettings): Rehearsal {
    const { delegationCount, speed, seed, agendaItemsPerRoundTable } = settings;
    const url = urlOf(this.server());
    const rehearsal: Rehearsal = {
      id: uuidv7(),
      state: RehearsalState.RUNNING,
      ...settings,
      mutationCount: 0,
      progress: 0,
      message: "The conference is being created.",
      errorCount: 0,
      startedAt: new Date(),
      endedAt: null,
      access: [],
      conferenceId: null,
    };
    this.current = rehearsal;
    const module = join(packageRoot(), "dist/clients/rehearsal/child-process.js");
    const child = fork(module, {
      env: {},
      execArgv: ["--enable-source-maps"],
      stdio: ["ignore", "ignore", "ignore", "ipc"],
    });
    child.on(
      "message",
      (progress: RehearsalProgress) =>
        void Object.assign(rehearsal, progress, { state: RehearsalState[progress.state] }),
    );
    child.send({
      delegations: delegationCount,
      rounds: agendaItemsPerRoundTable,
      speed,
      seed,
      url,
      administratorCode: ADMINISTRATOR_CODE,
    });
    this.child = child;
    this.isStopping = false;
    this.ended = new Promise((resolve) => {
      const end = (message: string): void => {
        rehearsal.endedAt ??= new Date();
        if (rehearsal.state === RehearsalState.RUNNING) {
          const state = this.isStopping ? RehearsalState.STOPPED : RehearsalState.FAILED;
          Object.assign(rehearsal, { state, message });
        }
        resolve();
      };
      // Not `once`: if the process cannot be started, sending to it causes a second error, which would end the server.
      child.on("error", (error) => end(`The simulation could not be started: ${error.message}.`));
      child.once("exit", (code, signal) => end(`The simulation ended unexpectedly (${signal ?? code}).`));
    });
    return rehearsal;
  }

  async stop(): Promise<void> {
    const { child } = this;
    this.isStopping = true;
    if (child?.connected) child.send("stop");
    const timer = setTimeout(() => child?.kill("SIGKILL"), STOP_TIMEOUT_MS);
    await this.ended;
    clearTimeout(timer);
  }
}

/** Returns the address of the API of a server that listens. */
export function urlOf(server: Server): string {
  const { address, family, port } = server.address() as AddressInfo;
  return `http://${family === "IPv6" ? `[${address}]` : address}:${port}/graphql`;
}
