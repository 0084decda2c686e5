import type { ConferenceState, Locale, RoundTableState } from "../../../api/generated/types.js";

/** What the overview knows about the sitting of a round table. */
export interface Sitting {
  readonly id: string;
  readonly name: string;
  readonly state: RoundTableState;
  readonly startsAt: string | null;
  readonly hasChair: boolean;
  readonly hasAgenda: boolean;
  readonly quorum: {
    readonly isMet: boolean;
    readonly baseCount: number;
    readonly requiredCount: number;
    readonly presentCount: number;
  };
  /** The texts on which no vote can open before they are translated. */
  readonly untranslated: readonly {
    readonly id: string;
    readonly title: string;
    readonly missing: readonly Locale[];
  }[];
}

/** Something that the secretariat should do. */
export type Task =
  | { readonly kind: "OPEN_CONFERENCE" }
  | { readonly kind: "ENROL_DELEGATES"; readonly count: number }
  | { readonly kind: "GIVE_ACCESS"; readonly count: number }
  | SittingTask
  | { readonly kind: "EXAMINE_CREDENTIALS"; readonly delegationIds: readonly string[] };

/** A task that concerns one round table. Only these can occur several times. */
export type SittingTask =
  | { readonly kind: "WRITE_AGENDA" | "FIND_CHAIR" | "REACH_QUORUM"; readonly sitting: Sitting }
  | { readonly kind: "TRANSLATE"; readonly sitting: Sitting; readonly text: Sitting["untranslated"][number] };

export interface Share {
  readonly count: number;
  readonly lackingCount: number;
}

interface Situation {
  readonly conference: ConferenceState;
  readonly sittings: readonly Sitting[];
  /** The members whose credentials nobody has examined. */
  readonly pendingIds: readonly string[];
  /** The regional round tables beside a plenary. Without a time of their own, a split gives them their agenda. */
  readonly regionalIds?: readonly string[];
  /** How many members there are, and how many of them have no delegates. */
  readonly members: Share;
  /** How many delegates there are, and how many of them cannot sign in. */
  readonly delegates: Share;
  /** The time of the server, in milliseconds. */
  readonly now: number;
}

/** Returns the tasks of the secretariat: first what stops a sitting now, then the others by the time of their sitting. */
export function findTasks(situation: Situation): Task[] {
  const { conference, sittings, pendingIds, regionalIds = [], members, delegates, now } = situation;
  if (conference === "CLOSED") return [];
  const byTime = sittings.filter(({ state }) => state !== "CLOSED" && state !== "CANCELLED").toSorted(compareStart);
  // From the opening day on, those who lack something have probably not come, unless all do.
  const lacks = (kind: "ENROL_DELEGATES" | "GIVE_ACCESS", { count, lackingCount }: Share): Task[] =>
    lackingCount > 0 && lackingCount === count ? [{ kind, count: lackingCount }] : [];
  return [
    ...lacks("ENROL_DELEGATES", members),
    ...lacks("GIVE_ACCESS", delegates),
    ...(conference === "PLANNED" ? [{ kind: "OPEN_CONFERENCE" } as const] : []),
    ...byTime.filter((sitting) => isDue(sitting, now)).flatMap(findObstacle),
    ...byTime.flatMap((sitting) => sitting.untranslated.map((text) => ({ kind: "TRANSLATE", sitting, text }) as const)),
    ...byTime.flatMap((sitting) =>
      sitting.hasAgenda || (regionalIds.includes(sitting.id) && !sitting.startsAt)
        ? []
        : [{ kind: "WRITE_AGENDA", sitting } as const],
    ),
    ...(pendingIds.length > 0 ? [{ kind: "EXAMINE_CREDENTIALS", delegationIds: pendingIds } as const] : []),
  ];
}

/** Puts tasks of the same kind together, where the first of them stands. */
export function groupTasks(tasks: readonly Task[]): Task[][] {
  const kinds = new Set(tasks.map(({ kind }) => kind));
  return [...kinds].map((kind) => tasks.filter((task) => task.kind === kind));
}

/** Returns whether the sitting is open, or should be by now. A suspended sitting is waiting for nobody. */
export function isDue({ state, startsAt }: Pick<Sitting, "state" | "startsAt">, now: number): boolean {
  return state === "OPEN" || (state === "SCHEDULED" && startsAt !== null && Date.parse(startsAt) <= now);
}

function findObstacle(sitting: Sitting): Task[] {
  if (!sitting.hasChair) return [{ kind: "FIND_CHAIR", sitting }];
  return sitting.quorum.isMet ? [] : [{ kind: "REACH_QUORUM", sitting }];
}

/** Sittings without a planned time come last. */
function compareStart(a: Sitting, b: Sitting): number {
  const [first, second] = [a, b].map(({ startsAt }) => (startsAt === null ? Infinity : Date.parse(startsAt)));
  return first === second ? 0 : first! - second!;
}
