/** A sitting with tables for bilateral meetings. Times are in milliseconds. */
export interface Slot {
  readonly id: string;
  readonly tables: number;
  readonly startsAt: number;
  readonly endsAt: number;
}

/** A request that both delegations have accepted. */
export interface AcceptedRequest {
  readonly id: string;
  readonly delegationIds: readonly [string, string];
  readonly isMust: boolean;
  /** Where the meeting is arranged at present. */
  readonly slotId: string | null;
  readonly table: number | null;
}

/** Everything on which an arrangement depends. */
export interface ArrangementProblem {
  readonly slots: readonly Slot[];
  readonly requests: readonly AcceptedRequest[];
  /** The slots in which each delegation is expected elsewhere, by delegation id. */
  readonly busy: Readonly<Record<string, readonly string[]>>;
}

/** A request and a slot in which both delegations are free. The solver chooses some of them. */
export interface Option {
  readonly request: AcceptedRequest;
  readonly slot: Slot;
}

/** At most `maximum` of these options, which are numbers in `ArrangementModel.options`, can be chosen. */
export interface Limit {
  readonly options: readonly number[];
  readonly maximum: number;
}

/** The problem as a 0/1 model: each option has one variable, which is 1 if the solver has chosen the option. */
export interface ArrangementModel {
  readonly options: readonly Option[];
  readonly limits: readonly Limit[];
}

/**
 * Returns the model of a problem: a request gets at most one slot, a slot has as many meetings as tables, and a delegation has
 * one meeting at a time, also if slots overlap.
 */
export function buildModel({ slots, requests, busy }: ArrangementProblem): ArrangementModel {
  const options = requests.flatMap((request) =>
    slots
      .filter(({ id }) => !request.delegationIds.some((delegationId) => busy[delegationId]?.includes(id)))
      .map((slot): Option => ({ request, slot })),
  );
  const starts = [...new Set(slots.map(({ startsAt }) => startsAt))];
  const limits = new Map<string, { options: number[]; maximum: number }>();
  const limit = (key: string, maximum: number, option: number): void => {
    const found = limits.get(key) ?? { options: [], maximum };
    found.options.push(option);
    limits.set(key, found);
  };
  for (const [option, { request, slot }] of options.entries()) {
    limit(`request ${request.id}`, 1, option);
    limit(`slot ${slot.id}`, slot.tables, option);
    // Meetings overlap only if one of them takes place while the other one begins.
    for (const start of starts.filter((one) => one >= slot.startsAt && one < slot.endsAt))
      for (const delegationId of request.delegationIds) limit(`delegation ${delegationId} ${start}`, 1, option);
  }
  return { options, limits: [...limits.values()].filter((one) => one.options.length > one.maximum) };
}

/**
 * Adds these options to a choice, one after the other, if they still fit. The solver starts from the result, so that there is a
 * good arrangement even if its time is over before it finds a better one.
 */
export function fillUp(
  { options, limits }: ArrangementModel,
  chosen: readonly number[],
  added: readonly number[],
): number[] {
  const limitsOf = options.map((): Limit[] => []);
  for (const limit of limits) for (const option of limit.options) limitsOf[option]!.push(limit);
  const used = new Map(limits.map((limit) => [limit, 0]));
  const result = new Set<number>();
  for (const option of [...chosen, ...added]) {
    if (result.has(option) || limitsOf[option]!.some((limit) => used.get(limit)! >= limit.maximum)) continue;
    for (const limit of limitsOf[option]!) used.set(limit, used.get(limit)! + 1);
    result.add(option);
  }
  return [...result];
}

/** When and at which table a request is arranged. */
export interface ArrangedMeeting {
  readonly requestId: string;
  readonly slotId: string;
  readonly table: number;
}

/**
 * Gives each chosen option a table. A meeting that stays in its slot keeps its table. The others get a free one: `pick` returns
 * a random number below its argument, because the number of a table must not depend on who meets there.
 */
export function assignTables(chosen: readonly Option[], pick: (count: number) => number): ArrangedMeeting[] {
  const isKept = ({ request, slot }: Option): boolean => request.slotId === slot.id;
  const free = new Map<string, number[]>();
  for (const { slot } of chosen)
    free.set(
      slot.id,
      Array.from({ length: slot.tables }, (_, index) => index + 1),
    );
  const takeTable = (slotId: string, index: (tables: number[]) => number): number => {
    const tables = free.get(slotId)!;
    return tables.splice(index(tables), 1)[0]!;
  };
  const [kept, others] = [chosen.filter(isKept), chosen.filter((one) => !isKept(one))];
  return [
    ...kept.map((one) =>
      toMeeting(
        one,
        takeTable(one.slot.id, (tables) => tables.indexOf(one.request.table!)),
      ),
    ),
    ...others.map((one) =>
      toMeeting(
        one,
        takeTable(one.slot.id, (tables) => pick(tables.length)),
      ),
    ),
  ];
}

const toMeeting = ({ request, slot }: Option, table: number): ArrangedMeeting => ({
  requestId: request.id,
  slotId: slot.id,
  table,
});
