import type { Person } from "../person.js";
import type { Locale } from "../phrases.js";
import { SeededRandom } from "../random.js";
import type { Region } from "../regions.js";
import type { Simulation } from "../simulation.js";
import { assistance, chairSteps, preparations, type Step } from "./chair.js";
import { breakoutActivities } from "./delegations-breakout.js";
import { floorActivities } from "./delegations-floor.js";
import { textActivities } from "./delegations-text.js";
import { languageOf } from "./languages.js";
import { type Activity, type Action, type Member, mixLanguages, type Scene } from "./scene.js";
import type { Story } from "./script.js";
import { readState } from "./state.js";
import { Translator } from "./translator.js";

/** The delegation that visitors play. It is present, and the simulation never acts for it in a sitting. */
export const VISITORS_DELEGATION = "zm";

/** Who follows the meeting now, as the server reports it. */
export interface Audience {
  readonly locale: Locale;
  /** The refs of the people who have a subscription. */
  readonly visitors: readonly string[];
}

interface Setting {
  readonly simulation: Simulation;
  readonly region: Region;
  readonly roundTableId: string;
  readonly stories: readonly Story[];
  readonly audience: () => Audience;
  readonly speechCount: number;
}

interface Seats {
  readonly state: string;
  readonly seats: readonly { readonly delegation: { readonly id: string; readonly country: { code: string } } }[];
}

/** So many delegations of each region stay away, as in a real meeting. */
const ABSENT_COUNT = 2;
/** Then the meeting ends, for example because a visitor has revoked the chair's access code. */
const MAX_FAILED_READS = 10;

/**
 * Plays one round table in turns. Each turn reads its state and does what is due, so it reacts to whatever visitors have done, and
 * a new process can go on where another has stopped.
 */
export class Sitting {
  isOver = false;
  /** The ids of the delegations by their refs. */
  readonly delegationIds = new Map<string, string>();
  private members: Member[] = [];
  /** The keys of what was done or refused. A refusal must not hold up the meeting, so the next thing is tried. */
  private readonly tried = new Set<string>();
  /** The steps of the chair among them that failed. They are tried again when no other step is left. */
  private readonly failedSteps: string[] = [];
  /** When the next action of each activity is due. All times are seconds of the simulation. */
  private readonly dueAt = new Map<string, number>();
  private next: { readonly key: string; readonly since: number } | null = null;
  private restsUntil = 0;
  private failedReads = 0;
  private readonly translator: Translator;
  readonly chair: Person;

  constructor(private readonly setting: Setting) {
    const { simulation, region, stories } = setting;
    this.chair = simulation.person(`facilitator-${region.roundTableRef}`);
    this.translator = new Translator(simulation.person(`translator-${region.roundTableRef}`), stories);
  }

  /** Calls the roll and opens the sitting, unless that has happened. */
  async open(): Promise<void> {
    const { simulation, roundTableId } = this.setting;
    const { state, seats } = (await this.chair.query<{ roundTable: Seats }>("DemoSeats", { id: roundTableId }))
      .roundTable;
    for (const { delegation } of seats) this.delegationIds.set(delegation.country.code.toLowerCase(), delegation.id);
    const simulated = [...this.delegationIds].filter(([ref]) => ref !== VISITORS_DELEGATION).sort();
    const present = SeededRandom.forPart(1, roundTableId).sample(simulated, simulated.length - ABSENT_COUNT);
    this.members = present.map(([ref, delegationId]) => ({
      delegationId,
      head: simulation.head(ref),
      locale: languageOf(ref),
    }));
    if (state !== "SCHEDULED") return;
    const presentIds = [...present.map(([, id]) => id), this.delegationIds.get(VISITORS_DELEGATION)];
    const entries = seats.map(({ delegation: { id } }) => ({ delegationId: id, isPresent: presentIds.includes(id) }));
    await simulation.mutate(this.chair, "CallAttendance", { roundTableId, entries });
    await simulation.mutate(this.chair, "OpenRoundTable", { roundTableId });
    await simulation.mutate(this.chair, "TakeChair", { roundTableId });
  }

  /** Plays without pauses until the chair has taken the step with this name so many times. */
  async skipTo(name: string, times: number, isStopping: () => boolean): Promise<void> {
    for (let count = 0; count < times && !isStopping();) {
      const scene = await this.readScene();
      if (!scene) return;
      await this.translator.look(scene, 0);
      const actions = this.activities(scene, Infinity).flatMap((activity) => activity.actions);
      await Promise.all(actions.map((one) => this.perform(one)));
      if (actions.length > 0) continue;
      const step = this.nextStep(scene);
      if (!step) return;
      await this.perform(step);
      if (step.name === name) count += 1;
    }
  }

  /** Plays one turn at the pace of a meeting. */
  async turn(): Promise<void> {
    const scene = await this.readScene();
    if (!scene) return;
    const now = (performance.now() / 1_000) * this.setting.simulation.pace.speed;
    await this.translator.look(scene, now);
    const activities = this.activities(scene, now).filter(({ actions }) => actions.length > 0);
    const due = activities.flatMap((activity) => this.takeDue(activity, now));
    await Promise.all(due.map((one) => this.perform(one)));
    const step = this.nextStep(scene);
    if (!step) for (const key of this.failedSteps.splice(0)) this.tried.delete(key);
    const mayGoOn = step && now >= this.restsUntil && (step.isUrgent || activities.length === 0);
    if (!mayGoOn) return void (this.next = null);
    if (this.next?.key !== step.key) this.next = { key: step.key, since: now };
    if (now - this.next.since < step.after) return;
    if ((await this.perform(step)) === null) this.failedSteps.push(step.key);
    else this.restsUntil = now + (step.rest ?? 0);
    // A sitting can be suspended more than once.
    if (step.name === "ResumeRoundTable") this.tried.delete(step.key);
  }

  private activities(scene: Scene, now: number): Activity[] {
    if (scene.state !== "OPEN") return [];
    // While a vote is open, the delegations do nothing else.
    const others = scene.ballot ? [] : [...breakoutActivities(scene), ...textActivities(scene)];
    return [...floorActivities(scene), ...others, this.translator.activity(now)].map((activity) => ({
      ...activity,
      actions: activity.actions.filter(({ key }) => !this.tried.has(key)),
    }));
  }

  private takeDue({ name, seconds, actions }: Activity, now: number): Action[] {
    // A slow turn is made up for, but the time before an activity has begun is not.
    const planned = this.dueAt.get(name) ?? now;
    const start = now - planned > 2 ? now : planned;
    const due = actions.slice(0, Math.max(0, Math.floor((now - start) / seconds) + 1));
    this.dueAt.set(name, start + due.length * seconds);
    return due;
  }

  private nextStep(scene: Scene): Step | undefined {
    const steps = [...preparations(scene), ...(scene.isChairedByVisitor ? assistance(scene) : chairSteps(scene))];
    return steps.find(({ key }) => !this.tried.has(key));
  }

  private perform({ key, run }: Action): Promise<unknown> {
    this.tried.add(key);
    return run();
  }

  private async readScene(): Promise<Scene | null> {
    const { simulation, roundTableId, stories, speechCount, audience } = this.setting;
    const state = await readState(simulation, this.chair, roundTableId);
    this.failedReads = state ? 0 : this.failedReads + 1;
    if (this.failedReads >= MAX_FAILED_READS)
      throw new Error(`${this.chair.ref} cannot read the round table any more.`);
    if (!state) return null;
    this.isOver = state.state === "CLOSED" || state.state === "CANCELLED";
    const position = Math.max(
      0,
      state.agendaItems.findIndex(({ id }) => id === state.item?.id),
    );
    const { locale, visitors } = audience();
    const isVisited = visitors.includes(`head-${VISITORS_DELEGATION}`);
    return {
      ...state,
      simulation,
      roundTableId,
      chair: this.chair,
      locale,
      story: stories[position % stories.length]!,
      cast: mixLanguages(SeededRandom.forPart(1, state.item?.id ?? "").shuffled(this.members)),
      speechCount,
      visitorId: isVisited ? (this.delegationIds.get(VISITORS_DELEGATION) ?? null) : null,
      isChairedByVisitor: visitors.includes(this.chair.ref),
    };
  }
}
