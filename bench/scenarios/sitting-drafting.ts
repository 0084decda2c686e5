import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { packageRoot } from "../../src/platform/package-root.js";
import { DemoClient, headCodesOf } from "../demo-client.js";
import { Device } from "../device.js";
import { Failures } from "../failures.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { medianRows, ratio, roundTo } from "../statistics.js";
import { DraftingScreen, LateQueries } from "./sitting-drafting-screen.js";
import { Room } from "./sitting-room.js";
import { type Cpu, cpuOf, type Environment, withSittingServer } from "./sitting-server.js";

const FULL = {
  rounds: 2,
  phones: 190,
  paragraphs: 40,
  openAmendments: 10,
  amendments: 4,
  agreements: 2,
  positions: 60,
  milliseconds: 60_000,
};
const SHORT = { ...FULL, rounds: 1, phones: 8, openAmendments: 4, positions: 8, milliseconds: 1_000 };
const WORDS_PER_PARAGRAPH = 33;

type Plan = typeof FULL;
type Side = "today" | "baseline";

interface Cost extends Cpu {
  /** What all phones have received during the minute, and when they opened the text before it. */
  readonly megabytes: number;
  readonly openingMegabytes: number;
  readonly refusals: number;
}

/**
 * Phones in four languages follow a text of 40 paragraphs with 10 open amendments. The minute runs twice on one server:
 * with `liveRecommendation`, and then with the requests of the baseline.
 */
export const drafting: Scenario = {
  name: "drafting",
  group: "sitting",
  description: "a minute of amendments and positions, beside the requests of release 0.3.0",
  run,
};

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const job = `a drafting minute, ${plan.phones} phones`;
  const failures = new Failures();
  const samples: Record<Side, Cost>[] = [];
  // Access tokens last ten minutes, so each round has a new room. Today's pages go first, and so get the colder server.
  for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
    await failures.run(job, () =>
      withSittingServer(async (environment) => {
        const room = await Room.open(environment.server.port, "plenary", plan.phones);
        try {
          const today = await measure("today", room, plan, environment);
          samples.push({ today, baseline: await measure("baseline", room, plan, environment) });
        } finally {
          room.close();
        }
      }),
    );
  const rows = medianRows(
    samples,
    () => ({ job }),
    ({ today, baseline }) => ({
      ...today,
      baselineServer: baseline.server,
      baselinePostgres: baseline.postgres,
      baselineMegabytes: baseline.megabytes,
      baselineOpeningMegabytes: baseline.openingMegabytes,
      baselineRefusals: baseline.refusals,
      ratio: ratio(today.server + today.postgres, baseline.server + baseline.postgres),
      ratioOfBytes: ratio(today.megabytes, baseline.megabytes),
    }),
  );
  return {
    plan,
    tables: { "Drafting: CPU time in ms, beside the requests of release 0.3.0": rows },
    failures: failures.errors,
  };
}

async function measure(side: Side, room: Room, plan: Plan, { server, postgres }: Environment): Promise<Cost> {
  const client = new DemoClient(server.port);
  const codes = headCodesOf(await client.roundTable("plenary"));
  const queries = new LateQueries();
  const screens: DraftingScreen[] = [];
  for (const phone of room.phones) phone.onEvent = () => undefined;
  const text = await DraftedText.propose(room, plan, server.port);
  const megabytes = (): number => screens.reduce((sum, one) => sum + one.receivedBytes, room.bytesToPhones) / 1e6;
  try {
    for (const [index, { locale }] of room.phones.entries())
      screens.push(new DraftingScreen(server.port, await client.token(codes[index]!), locale));
    const unopened = megabytes();
    for (const screen of screens)
      if (side === "today") screen.follow(text.id);
      else screen.followWithQueries(text.id, room.id, queries);
    await until("has opened the text", screens, ({ live }) => live?.state === "live" && live.cursor !== null);
    if (side === "baseline") for (const phone of room.phones) queryAfterEvents(phone, room.id, queries);
    const opened = megabytes();
    const cpu = await cpuOf(server, postgres, "rotunda", () => text.negotiate().then(() => queries.finish()));
    const cost = {
      ...cpu,
      refusals: queries.refusals,
      megabytes: roundTo(megabytes() - opened, 2),
      openingMegabytes: roundTo(opened - unopened, 2),
    };
    await until("is still live", screens, ({ live }) => live?.state === "live");
    if (side === "today") await requireCurrent(screens, text.id);
    const failure = room.devices.find((device) => device.failure)?.failure;
    if (failure) throw new Error(failure);
    logProgress(`${side}, CPU in ms: ${JSON.stringify(cost)}`);
    return cost;
  } finally {
    await Promise.all(screens.map((screen) => screen.close()));
  }
}

/** The delegate page of 0.3.0 sends these too. Today the events have the focus, and say that the title is the same. */
function queryAfterEvents(phone: Device, id: string, queries: LateQueries): void {
  const loadTitles = queries.after(300, 2_000, () => phone.send("TextTitles", { id, locale: phone.locale }));
  const loadFocus = queries.after(300, 2_000, () => phone.send("FocusedText", { id }));
  phone.onEvent = (message) => {
    if (message.includes('"RecommendationRevisedEvent"')) loadTitles();
    if (message.includes('"ParagraphFocusedEvent"')) loadFocus();
  };
}

async function requireCurrent(screens: readonly DraftingScreen[], id: string): Promise<void> {
  const fresh = new Map<string, unknown>();
  for (const screen of screens) if (!fresh.has(screen.locale)) fresh.set(screen.locale, await screen.freshResult(id));
  // Far less than the server's periodic read, which would repair a missed change.
  await until("equals a fresh query", screens, (one) => isDeepStrictEqual(one.result, fresh.get(one.locale)), 2);
}

async function until(
  what: string,
  screens: readonly DraftingScreen[],
  holds: (screen: DraftingScreen) => boolean,
  seconds = 120,
): Promise<void> {
  for (let waited = 0; !screens.every(holds); waited += 0.1) {
    if (waited > seconds) throw new Error(`Not every phone ${what}.`);
    await sleep(100);
  }
}

interface Paragraph {
  readonly paragraphId: string;
  readonly text: string;
}

/** A translated text on all screens, with one amendment to each of its first paragraphs. */
class DraftedText {
  private readonly amendmentIds: string[] = [];
  private version = 1;

  private constructor(
    readonly id: string,
    private readonly paragraphs: readonly Paragraph[],
    private readonly room: Room,
    private readonly plan: Plan,
  ) {}

  static async propose(room: Room, plan: Plan, port: number): Promise<DraftedText> {
    const client = new DemoClient(port);
    const item = (await client.roundTable("plenary")).agendaItems.find((one) => one.recommendations.length > 0)!;
    const text = paragraphsIn("EN", plan.paragraphs).join("\n\n");
    const {
      recommendation: { id },
    } = await room.phones[0]!.send<{ recommendation: { id: string } }>("WritingProposeText", {
      input: { agendaItemId: item.id, title: "A text", locale: "EN", text, idempotencyKey: randomUUID() },
    });
    const { currentVersion } = await room.screens[0]!.send<{ currentVersion: { paragraphs: Paragraph[] } }>(
      "FacilitatorText",
      { id, locale: "EN" },
    );
    const secretariat = new Device(port, await client.token("demo-secretariat"));
    for (const locale of ["FR", "ES", "AR"]) {
      const texts = paragraphsIn(locale, plan.paragraphs);
      const paragraphs = currentVersion.paragraphs.map(({ paragraphId }, index) => ({
        paragraphId,
        text: texts[index],
      }));
      const input = {
        recommendationId: id,
        expectedVersion: 1,
        locale,
        title: "A text",
        paragraphs,
        isConformed: true,
      };
      await secretariat.send("TextsFileTranslation", { input });
    }
    secretariat.close();
    const drafted = new DraftedText(id, currentVersion.paragraphs, room, plan);
    for (let count = 0; count < plan.openAmendments; count += 1) await drafted.amend();
    await drafted.focus(0);
    return drafted;
  }

  /** The steps of each kind come at even intervals. After each agreement, the chair goes to the next paragraph. */
  async negotiate(): Promise<void> {
    const { amendments, agreements, positions, milliseconds } = this.plan;
    const evenly = (count: number, phase: number, act: (index: number) => Promise<unknown>) =>
      Array.from({ length: count }, (_, index) => ({
        at: ((index + phase) * milliseconds) / count,
        act: () => act(index),
      }));
    const steps = [
      ...evenly(positions, 0.5, (index) => this.takePosition(index)),
      ...evenly(amendments, 0.2, () => this.amend()),
      ...evenly(agreements, 1 / 3, (index) => this.agree(index)),
      ...evenly(agreements, 0.5, (index) => this.focus(index + 1)),
    ];
    const start = performance.now();
    for (const { at, act } of steps.sort((one, other) => one.at - other.at)) {
      await sleep(Math.max(0, start + at - performance.now()));
      await act();
    }
  }

  private async amend(): Promise<void> {
    const index = this.amendmentIds.length;
    const { paragraphId, text } = this.paragraphs[index]!;
    const input = {
      recommendationId: this.id,
      expectedVersion: this.version,
      kind: "REPLACE",
      paragraphId,
      text: text.replace(" ", ", within existing resources, "),
      idempotencyKey: randomUUID(),
    };
    const { amendment } = await this.phone(index + 1).send<{ amendment: { id: string } }>("DraftingEnterAmendment", {
      input,
    });
    this.amendmentIds.push(amendment.id);
  }

  /** Leaves out the amendments that will be agreed. */
  private takePosition(index: number): Promise<unknown> {
    const disputed = this.amendmentIds.slice(this.plan.agreements);
    const input = { amendmentId: disputed[index % disputed.length], stance: index % 3 ? "SUPPORT" : "OPPOSE" };
    return this.phone(index + 20).send("DraftingTakePosition", { input });
  }

  private agree(index: number): Promise<unknown> {
    this.version += 1;
    const input = { amendmentId: this.amendmentIds[index], idempotencyKey: randomUUID() };
    return this.room.screens[0]!.send("DraftingAgreeAmendment", { input });
  }

  private focus(index: number): Promise<unknown> {
    const input = { recommendationId: this.id, paragraphId: this.paragraphs[index]!.paragraphId };
    return this.room.screens[0]!.send("FacilitatorFocusParagraph", { input });
  }

  private phone(index: number): Device {
    return this.room.phones[index % this.room.phones.length]!;
  }
}

/** Takes the words from the web app's messages, so that they compress like real language. */
function paragraphsIn(locale: string, count: number): string[] {
  const file = join(packageRoot(), "clients/web/messages", `${locale.toLowerCase()}.json`);
  const messages = Object.values(JSON.parse(readFileSync(file, "utf8")) as Record<string, string>);
  const words = messages
    .filter((one) => !one.includes("{"))
    .join(" ")
    .match(/[\p{L}\p{M}]{2,}/gu)!;
  const wordAt = (index: number): string => words[index % words.length]!;
  return Array.from(
    { length: count },
    (_, paragraph) =>
      `${Array.from({ length: WORDS_PER_PARAGRAPH }, (_, word) => wordAt(paragraph * WORDS_PER_PARAGRAPH + word)).join(" ")}.`,
  );
}
