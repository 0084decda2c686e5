import { setTimeout as sleep } from "node:timers/promises";
import { TranslationEngine } from "../../test/support/translation-engine.js";
import { DemoClient } from "../demo-client.js";
import type { Device } from "../device.js";
import { Failures } from "../failures.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, medianRows, ratio } from "../statistics.js";
import { BreakoutRun, type BreakoutSize } from "./sitting-breakout.js";
import { LOCALES, Room } from "./sitting-room.js";
import { type Cpu, cpuOf, type Environment, withSittingServer } from "./sitting-server.js";

interface Plan {
  readonly rounds: number;
  readonly phones: number;
  readonly warmUp: BreakoutSize;
  readonly breakout: BreakoutSize;
  /** How long the engine needs for an answer. */
  readonly engineMilliseconds: number;
}

const FULL: Plan = {
  rounds: 2,
  phones: 49,
  warmUp: { ideas: 30, supports: 200, milliseconds: 4_000 },
  breakout: { ideas: 150, supports: 1_000, milliseconds: 60_000 },
  engineMilliseconds: 200,
};
const SHORT: Plan = {
  rounds: 1,
  phones: 8,
  warmUp: { ideas: 1, supports: 1, milliseconds: 10 },
  breakout: { ideas: 8, supports: 16, milliseconds: 300 },
  engineMilliseconds: 0,
};

/** As in the web app's store of translations. */
const KINDS = [
  "TRANSLATIONS_CHANGED",
  "IDEA_TOPIC_RENAMED",
  "BREAKOUT_OPENED",
  "BREAKOUT_CHANGED",
  "AUDIENCE_QUESTION_CHANGED",
];

interface Cost extends Cpu {
  readonly engineRequests: number;
}

interface Translation {
  readonly subjectId: string;
  readonly locale: string;
}

/**
 * The breakout runs on two new servers, after a short one that warms them up. On one, everybody uses English, no engine
 * is set, and nobody follows translations. On the other, the phones write in four languages, and every device loads and
 * follows the translations as the web app does. The engine of the tests answers after 200 ms; it runs in the runner, so
 * its CPU time does not count. A run fails unless the engine gets one request for each wording and other language, and
 * each device all its translations.
 */
export const languages: Scenario = {
  name: "languages",
  group: "sitting",
  description: "a breakout in four languages with machine translation, beside one in English",
  run,
};

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const failures = new Failures();
  const samples: { readonly one: Cost; readonly four: Cost }[] = [];
  await failures.run("languages", async () => {
    for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1) {
      const costs = new Map<number, Cost>();
      for (const count of alternateOrder([1, 4], round)) {
        costs.set(count, await measure(plan, LOCALES.slice(0, count)));
        logProgress(`${count} of 4 languages, CPU in ms: ${JSON.stringify(costs.get(count))}`);
      }
      samples.push({ one: costs.get(1)!, four: costs.get(4)! });
    }
  });
  const rows = medianRows(
    samples,
    () => ({ ideas: plan.breakout.ideas, wordingsTimesLanguages: translationCountOf(plan.breakout, LOCALES) }),
    ({ one, four }) => ({
      ...four,
      oneLanguageServer: one.server,
      oneLanguagePostgres: one.postgres,
      ratio: ratio(four.server + four.postgres, one.server + one.postgres),
    }),
  );
  return { plan, tables: { "A breakout in four languages: CPU time in ms": rows }, failures: failures.errors };
}

/** The engine runs in this process, so its CPU time is not the server's. */
async function measure(plan: Plan, locales: readonly string[]): Promise<Cost> {
  const engine = await TranslationEngine.start();
  const work = async ({ server, postgres }: Environment): Promise<Cost> => {
    const room = await Room.open(server.port, "africa", plan.phones, locales);
    try {
      const { agendaItems } = await new DemoClient(server.port).roundTable("africa");
      if (locales.length > 1) await turnOnEngine(room);
      await play(room, agendaItems.at(-1)!.id, plan.warmUp, locales);
      engine.delayMs = plan.engineMilliseconds;
      const before = engine.requests.length;
      const cpu = await cpuOf(server, postgres, "rotunda", () =>
        play(room, agendaItems.at(-2)!.id, plan.breakout, locales),
      );
      const [engineRequests, expected] = [engine.requests.length - before, translationCountOf(plan.breakout, locales)];
      if (engineRequests !== expected)
        throw new Error(`The engine has received ${engineRequests} requests instead of ${expected}.`);
      return { ...cpu, engineRequests };
    } finally {
      room.close();
    }
  };
  return withSittingServer(work, locales.length > 1 ? engine.environment : {}).finally(() => engine.close());
}

const translationCountOf = ({ ideas }: BreakoutSize, locales: readonly string[]): number =>
  ideas * (locales.length - 1);

/** Returns when the engine has translated what the demo conference had before. */
async function turnOnEngine({ secretariat, id }: Room): Promise<void> {
  type State = { machineTranslation: { destination: string; waitingCount: number } };
  const { conference } = await secretariat.send<{ conference: { id: string } }>("Translations", { id, parentId: id });
  const set = async (destination: string | null): Promise<State["machineTranslation"]> => {
    const input = { conferenceId: conference.id, destination };
    return (await secretariat.send<{ conference: State }>("SecretariatSetMachineTranslation", { input })).conference
      .machineTranslation;
  };
  const { destination } = await set(null);
  await set(destination);
  await waitUntil("The queue of the engine has not ended.", 1_500, async () => {
    return (await set(destination)).waitingCount === 0;
  });
}

/** Throws unless each device has received each idea in its language, and the hall in all. */
async function play(room: Room, agendaItemId: string, size: BreakoutSize, locales: readonly string[]): Promise<void> {
  const breakout = await BreakoutRun.open(room, agendaItemId, size);
  // A page follows the translations only if it shows words in another language.
  const readers = locales.length > 1 ? room.devices : [];
  const followed = await Promise.all(readers.map((device) => followTranslations(room, device, agendaItemId)));
  await breakout.play();
  const authors = Array.from({ length: size.ideas }, (_, index) => room.phones[index % room.phones.length]!);
  const expectedBy = (device: Device): number =>
    device === room.hall
      ? translationCountOf(size, locales)
      : authors.filter(({ locale }) => locale !== device.locale).length;
  await waitUntil("Not every device has received its translations.", 50, () =>
    followed.every(({ received }, index) => received.size === expectedBy(readers[index]!)),
  );
  for (const { stop } of [breakout, ...followed]) stop();
}

async function followTranslations(
  { id, hall }: Room,
  device: Device,
  agendaItemId: string,
): Promise<{ readonly received: ReadonlySet<string>; readonly stop: () => void }> {
  const into = device === hall ? null : device.locale;
  const { liveCursor } = await device.send<{ liveCursor: string }>("Translations", {
    id,
    parentId: agendaItemId,
    into,
  });
  const received = new Set<string>();
  const variables = { id, into, after: liveCursor, filterBy: { kinds: KINDS, agendaItemIds: [agendaItemId] } };
  const stop = device.subscribe("TranslationEvents", variables, (message) => {
    type Message = { payload: { data: { roundTableEvents: { translations?: Translation[] } } } };
    for (const { subjectId, locale } of (JSON.parse(message) as Message).payload.data.roundTableEvents.translations ??
      [])
      received.add(`${subjectId} ${locale}`);
  });
  return { received, stop };
}

async function waitUntil(problem: string, interval: number, isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (let waited = 0; waited < 60_000; waited += interval) {
    await sleep(interval);
    if (await isDone()) return;
  }
  throw new Error(problem);
}
