// Covers: domain/speakers-list/
import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import fc from "../support/fast-check.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { readSeed } from "../support/seed.js";
import { useServer } from "../support/server.js";

/** How many random actions are compared with the model. */
const STEPS = Number(process.env["SPEAKING_STEPS"] ?? 800);
/** Another seed makes other actions. */
const SEED = readSeed({ variable: "SPEAKING_SEED", fixed: 20_190_411 });

const ACTIONS = {
  STATEMENT: "requestFloor",
  POINT_OF_ORDER: "requestFloor",
  call: "callSpeaker",
  start: "startSpeaking",
  pause: "pauseSpeaker",
  resume: "resumeSpeaker",
  end: "endSpeech",
  skip: "skipSpeaker",
  withdraw: "withdrawRequest",
  rule: "ruleOnPointOfOrder",
  checkIn: "checkIn",
  checkOut: "checkOut",
} as const;
type Action = keyof typeof ACTIONS;

const randomStep = fc.record({
  // Some actions are more frequent, so that speeches make progress.
  action: fc.constantFrom(
    ...(Object.keys(ACTIONS) as Action[]),
    ...([
      "call",
      "call",
      "start",
      "start",
      "rule",
      "rule",
      "end",
      "STATEMENT",
      "STATEMENT",
      "checkIn",
      "checkIn",
    ] as const),
  ),
  who: fc.nat({ max: 2 }),
  pick: fc.nat({ max: 24 }),
});

/** Each of these must have happened. Otherwise the steps were too few to prove anything. */
const REQUIRED = [
  "STATEMENT QUEUED",
  "POINT_OF_ORDER SPEAKING",
  "POINT_OF_ORDER POINT_OF_ORDER_PENDING",
  "call CALLED",
  "call FLOOR_TAKEN",
  "call POINT_OF_ORDER_PENDING",
  "start SPEAKING",
  "pause PAUSED",
  "resume SPEAKING",
  "end DONE",
  "skip SKIPPED",
  "skip QUEUED",
  "STATEMENT NOT_PRESENT",
  "withdraw WITHDRAWN",
  "rule DONE",
];

interface Intervention {
  readonly id: string;
  readonly who: number;
  readonly isPoint: boolean;
  state: string;
}

/**
 * A simple model of a speakers' list, written from its description and not from the code. Each method returns what the server must
 * return: the new state of the intervention, or the code of a domain error.
 */
class Model {
  readonly interventions: Intervention[] = [];
  readonly absent = new Set<number>();
  private readonly speechesOf = new Map<number, number>();

  pointOfOrder = (): Intervention | undefined =>
    this.interventions.find((one) => one.isPoint && one.state === "SPEAKING");

  speaker = (): Intervention | undefined =>
    this.interventions.find((one) => !one.isPoint && ["CALLED", "SPEAKING", "PAUSED"].includes(one.state));

  /** Delegations that have spoken less often come first. */
  queue = (): Intervention[] => {
    const speeches = ({ who }: Intervention): number => this.speechesOf.get(who) ?? 0;
    return this.interventions.filter(({ state }) => state === "QUEUED").sort((a, b) => speeches(a) - speeches(b));
  };

  /** Selects the intervention for an action. Usually the action is possible with it, sometimes not. */
  pick(action: Action, pick: number): Intervention | undefined {
    const point = this.pointOfOrder();
    const usual =
      action === "rule" ? point : action === "skip" || action === "withdraw" ? this.queue().at(-1) : this.speaker();
    const choices = [usual, usual, this.speaker(), point, this.interventions.at(-1 - (pick % 5))];
    return choices[pick % 5] ?? this.interventions.at(-1);
  }

  request(who: number, isPoint: boolean): string {
    if (this.absent.has(who)) return "NOT_PRESENT";
    const isOver = ({ state }: Intervention): boolean => ["DONE", "WITHDRAWN", "SKIPPED"].includes(state);
    if (this.interventions.some((one) => one.who === who && one.isPoint === isPoint && !isOver(one)))
      return "INVALID_STATE";
    if (!isPoint) return "QUEUED";
    if (this.pointOfOrder()) return "POINT_OF_ORDER_PENDING";
    for (const one of this.interventions) if (one.state === "SPEAKING") one.state = "PAUSED";
    return "SPEAKING";
  }

  call(): string {
    const next = this.queue().find(({ who }) => !this.absent.has(who));
    if (!next) return "INVALID_STATE";
    if (this.pointOfOrder()) return "POINT_OF_ORDER_PENDING";
    if (this.speaker()) return "FLOOR_TAKEN";
    return (next.state = "CALLED");
  }

  change(action: Action, one: Intervention): string {
    const move = (from: string[], to: string, isBlocked = false): string => {
      if (one.state === to) return to;
      if (!from.includes(one.state)) return "INVALID_STATE";
      if (isBlocked) return "POINT_OF_ORDER_PENDING";
      return (one.state = to);
    };
    if (action === "rule") return one.isPoint ? move(["SPEAKING"], "DONE") : "INVALID_STATE";
    if (action === "withdraw") return move(one.isPoint ? ["SPEAKING"] : ["QUEUED", "CALLED"], "WITHDRAWN");
    if (one.isPoint) return "INVALID_STATE";
    if (action === "start" || action === "resume") {
      const isFirst = one.state === "CALLED";
      const answer = move([action === "start" ? "CALLED" : "PAUSED"], "SPEAKING", this.pointOfOrder() !== undefined);
      if (isFirst && answer === "SPEAKING") this.speechesOf.set(one.who, (this.speechesOf.get(one.who) ?? 0) + 1);
      return answer;
    }
    // An absent delegation keeps its place.
    if (action === "skip" && this.absent.has(one.who) && ["QUEUED", "CALLED"].includes(one.state))
      return (one.state = "QUEUED");
    if (action === "pause") return move(["SPEAKING"], "PAUSED");
    return action === "end" ? move(["SPEAKING", "PAUSED"], "DONE") : move(["QUEUED", "CALLED"], "SKIPPED");
  }
}

const server = useServer();
let roundTable: OpenRoundTable;
let heads: Client[];

beforeAll(async () => {
  const speaking = { seconds: null, replySeconds: 60, repliesPerItem: 1, policy: "FEWEST_FIRST", observersLast: true };
  const conference = await buildConference(server, {
    africanDelegations: 3,
    rules: rulesWith({ code: "SPEAKING-MODEL", speaking }),
  });
  roundTable = await openRoundTable(conference);
  heads = [...roundTable.heads.values()];
  await roundTable.chair.mutate("openSpeakersList", { agendaItemId: roundTable.agendaItemId });
});

it(
  "the speakers' list gives the same results for random actions as the model",
  async () => {
    const model = new Model();
    const happened = new Set<string>();
    for (const [number, step] of (await fc.sample(randomStep, { seed: SEED, numRuns: STEPS })).entries()) {
      const [actual, expected] = await runStep(step, model);
      expect([number, step, actual]).toEqual([number, step, expected]);
      happened.add(`${step.action} ${expected}`);
      if (number % 30 === 0 || number === STEPS - 1) {
        const speaker = model.pointOfOrder() ?? model.speaker();
        expect(await speakersList()).toEqual({
          speaker: speaker?.id ?? null,
          queue: model.queue().map(({ id }) => id),
          states: model.interventions.slice(-200).map(({ state }) => state),
        });
      }
    }
    expect([...happened]).toEqual(expect.arrayContaining(REQUIRED));
  },
  60_000 + STEPS * 100,
);

/** Runs an action on the server and in the model, and returns both results. */
async function runStep(
  { action, who, pick }: { action: Action; who: number; pick: number },
  model: Model,
): Promise<[actual: string, expected: string]> {
  const send = async (client: Client, input: object): Promise<any> =>
    client.mutate(ACTIONS[action], input, "intervention { id state }");
  const result = (answer: any): string => answer.code ?? answer.intervention.state;
  const agendaItemId = roundTable.agendaItemId;
  if (action === "STATEMENT" || action === "POINT_OF_ORDER") {
    const isPoint = action === "POINT_OF_ORDER";
    const expected = model.request(who, isPoint);
    const answer = await send(heads[who]!, { agendaItemId, kind: action });
    if (answer.intervention) model.interventions.push({ id: answer.intervention.id, who, isPoint, state: expected });
    return [result(answer), expected];
  }
  if (action === "call") return [result(await send(roundTable.chair, { agendaItemId })), model.call()];
  if (action === "checkIn" || action === "checkOut") {
    const { __typename } = await heads[who]!.mutate(action, { roundTableId: roundTable.id });
    if (action === "checkIn") model.absent.delete(who);
    else model.absent.add(who);
    return [__typename, action === "checkIn" ? "CheckInSuccess" : "CheckOutSuccess"];
  }
  const intervention = model.pick(action, pick);
  if (!intervention) return ["nothing to do", "nothing to do"];
  const ruling = action === "rule" ? { isUpheld: true, ruling: "So ruled." } : {};
  const client = action === "withdraw" ? heads[intervention.who]! : roundTable.chair;
  const answer = await send(client, { interventionId: intervention.id, ...ruling });
  return [result(answer), model.change(action, intervention)];
}

async function speakersList(): Promise<object> {
  const query =
    "query Q($id: ID!) { roundTable(id: $id) { speaker { id } agendaItems { id speakersList { queue { id } interventions { id state } } } } }";
  const { data } = await roundTable.chair.send(query, { id: roundTable.id });
  const list = data.roundTable.agendaItems.find(({ id }: any) => id === roundTable.agendaItemId).speakersList;
  return {
    speaker: data.roundTable.speaker?.id ?? null,
    queue: list.queue.map(({ id }: any) => id),
    states: list.interventions.map(({ state }: any) => state),
  };
}
