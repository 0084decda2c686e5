import type { Locale } from "../phrases.js";
import { SeededRandom } from "../random.js";
import type { Simulation } from "../simulation.js";
import type { Step, Steps } from "./chair.js";
import { breakoutActivities } from "./delegations-breakout.js";
import { floorActivities } from "./delegations-floor.js";
import { textActivities } from "./delegations-text.js";
import { languageOf } from "./languages.js";
import { type Activity, type Action, type Member, mixLanguages, type Scene } from "./scene.js";
import type { Part } from "./script.js";
import { isUndecided, readState } from "./state.js";
import { Translator } from "./translator.js";

/** The delegation that visitors play. It is present, and the simulation never acts for it in a sitting. */
export const VISITORS_DELEGATION = "zm";

/** The chair of the plenary, who also leads the regions from the wall. */
export const CHAIR = "facilitator-plenary";

/** Who follows the meeting now, as the server reports it. */
export interface Audience {
  readonly locale: Locale;
  /** The refs of the people whom visitors play. */
  readonly visitors: readonly string[];
}

/** What all round tables of a meeting share. */
export interface Meeting {
  readonly simulation: Simulation;
  readonly plenaryId: string;
  /** By their refs. */
  readonly people: Readonly<Record<string, { readonly participationId: string }>>;
  readonly parts: readonly Part[];
  readonly audience: () => Audience;
  readonly isStopping: () => boolean;
}

interface Setting {
  readonly roundTableId: string;
  readonly steps: (scene: Scene) => Steps;
  /** The index of what its delegations say. */
  readonly part: number;
  /** The ref of the person as whom a visitor can chair this region alone. */
  readonly facilitator?: string;
  /** How fast its time passes, compared with that of the simulation. */
  readonly tempo: number;
}

interface Seats {
  readonly state: string;
  readonly seats: readonly {
    readonly delegation: { readonly id: string; readonly country: { code: string } | null };
  }[];
}

/** Each idea and change needs an author. With fewer simulated delegations, a round table is left to the visitor. */
const SMALLEST_CAST = 7;
/** Then the meeting ends, for example because a visitor has revoked the chair's access code. */
const MAX_FAILED_READS = 10;

/**
 * Plays one round table in turns. Each turn reads its state and does what is due, so it reacts to whatever visitors have done, and
 * a new process can go on where another has stopped.
 */
export class Sitting {
  /** Whether the last turn has left nothing to do. */
  isDone = false;
  /** The ids of the delegations by their refs. */
  readonly delegationIds = new Map<string, string>();
  private members: Member[] = [];
  /** The keys of what was done or refused. A refusal must not hold up the meeting, so the next thing is tried. */
  private readonly tried = new Set<string>();
  /** The steps of the chair among them that failed. They are tried again when no other step is left. */
  private readonly failedSteps: string[] = [];
  /** When the next action of each activity is due. All times are seconds of the simulation. */
  private readonly dueAt = new Map<string, number>();
  /** When the first action of an activity became possible. */
  private readonly possibleAt = new Map<string, number>();
  private next: { readonly key: string; readonly since: number } | null = null;
  private now = 0;
  private turnedAt: number | null = null;
  private restsUntil = 0;
  private failedReads = 0;
  private readonly translator: Translator;

  constructor(
    private readonly meeting: Meeting,
    private readonly setting: Setting,
  ) {
    this.translator = new Translator(meeting.simulation.person("translator-plenary"), meeting.parts);
  }

  /** Finds the delegations. If the sitting has not begun, calls the roll and opens it. Returns whether it can be played. */
  async open(): Promise<boolean> {
    const { simulation, people } = this.meeting;
    const { roundTableId } = this.setting;
    const chair = simulation.person(CHAIR);
    const { state, seats } = (await chair.query<{ roundTable: Seats }>("DemoSeats", { id: roundTableId })).roundTable;
    for (const { delegation } of seats) {
      const ref = delegation.country?.code.toLowerCase();
      if (ref && `head-${ref}` in people) this.delegationIds.set(ref, delegation.id);
    }
    const simulated = [...this.delegationIds].filter(([ref]) => ref !== VISITORS_DELEGATION).sort();
    this.members = simulated.map(([ref, delegationId]) => ({
      delegationId,
      head: simulation.head(ref),
      locale: languageOf(ref),
    }));
    if (state === "SCHEDULED") {
      const entries = seats.map(({ delegation }) => ({ delegationId: delegation.id, isPresent: true }));
      await simulation.mutate(chair, "CallAttendance", { roundTableId, entries });
      await simulation.mutate(chair, "OpenRoundTable", { roundTableId });
    }
    return this.members.length >= SMALLEST_CAST;
  }

  /** Plays one turn at the pace of a meeting. */
  async turn(): Promise<void> {
    const scene = await this.readScene();
    if (!scene) return;
    const now = this.advanceClock();
    await this.translator.look(scene, now);
    const activities = this.activities(scene, now).filter(({ actions }) => actions.length > 0);
    const due = activities.flatMap((activity) => this.takeDue(activity, now));
    await Promise.all(due.map((one) => this.perform(one)));
    const step = scene.isChairedByVisitor ? undefined : this.nextStep(scene);
    this.isDone = !step && activities.length === 0 && hasDecided(scene);
    if (!step) for (const key of this.failedSteps.splice(0)) this.tried.delete(key);
    const mayGoOn = step && now >= this.restsUntil && (step.isUrgent || activities.length === 0);
    if (!mayGoOn) return void (this.next = null);
    if (this.next?.key !== step.key) this.next = { key: step.key, since: now };
    if (now - this.next.since < step.after) return;
    if ((await this.perform(step)) === null) this.failedSteps.push(step.key);
    else this.restsUntil = now + (step.rest ?? 0);
    if (step.isRepeated) this.tried.delete(step.key);
  }

  private advanceClock(): number {
    const time = (performance.now() / 1_000) * this.meeting.simulation.pace.speed;
    this.now += (time - (this.turnedAt ?? time)) * this.setting.tempo;
    this.turnedAt = time;
    return this.now;
  }

  private activities(scene: Scene, now: number): Activity[] {
    if (scene.state !== "OPEN") return [];
    // While a vote is open, the delegations do nothing else.
    const others = scene.ballots.length > 0 ? [] : [...breakoutActivities(scene), ...textActivities(scene)];
    return [...floorActivities(scene), ...others, this.translator.activity(scene, now)].map((activity) => ({
      ...activity,
      actions: activity.actions.filter(({ key }) => !this.tried.has(key)),
    }));
  }

  private takeDue({ name, seconds, after = 0, actions }: Activity, now: number): Action[] {
    const { key } = actions[0]!;
    if (after > 0 && !this.possibleAt.has(key)) this.possibleAt.set(key, now);
    if (after > 0 && now < this.possibleAt.get(key)! + after) return [];
    // A slow turn is made up for, but the time before an activity has begun is not.
    const planned = this.dueAt.get(name) ?? now;
    const start = now - planned > 2 ? now : planned;
    const due = actions.slice(0, Math.max(0, Math.floor((now - start) / seconds) + 1));
    this.dueAt.set(name, start + due.length * seconds);
    return due;
  }

  private nextStep(scene: Scene): Step | undefined {
    return [...this.setting.steps(scene)].find(({ key }) => !this.tried.has(key));
  }

  private perform({ key, run }: Action): Promise<unknown> {
    this.tried.add(key);
    return run();
  }

  private async readScene(): Promise<Scene | null> {
    const { simulation, parts, audience } = this.meeting;
    const { roundTableId, part, facilitator } = this.setting;
    const chair = simulation.person(CHAIR);
    const state = await readState(simulation, chair, roundTableId);
    this.failedReads = state ? 0 : this.failedReads + 1;
    if (this.failedReads >= MAX_FAILED_READS) throw new Error(`${chair.ref} cannot read the round table any more.`);
    if (!state) return null;
    const { locale, visitors } = audience();
    const isVisited = visitors.includes(`head-${VISITORS_DELEGATION}`);
    return {
      ...state,
      simulation,
      roundTableId,
      chair,
      locale,
      parts,
      part: parts[part]!,
      cast: mixLanguages(SeededRandom.forPart(1, state.item?.id ?? "").shuffled(this.members)),
      visitorId: isVisited ? (this.delegationIds.get(VISITORS_DELEGATION) ?? null) : null,
      isChairedByVisitor: visitors.some((ref) => ref === CHAIR || ref === facilitator),
    };
  }
}

/** A region has finished when its item is closed, or it has its priorities and all its texts are decided. */
function hasDecided({ item, ballots }: Scene): boolean {
  const isRanked = !item?.breakout?.isOpen || item.breakout.ranking?.isOpen === false;
  return isRanked && ballots.length === 0 && !item?.recommendations.some(isUndecided);
}
