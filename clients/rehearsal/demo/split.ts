import { setTimeout as sleep } from "node:timers/promises";
import { REGIONS } from "../regions.js";
import { regionSteps } from "./chair.js";
import type { Scene } from "./scene.js";
import { type Meeting, Sitting } from "./sitting.js";

/** What the server needs to let visitors in. */
export interface Opening {
  readonly roundTableIds: readonly string[];
  readonly visitedId: string;
  readonly hallCode: string;
}

interface Part {
  /** The index of the region's favourite topic. */
  readonly topic: number;
  /** The regions work at different speeds, so that the wall shows different steps. */
  readonly tempo: number;
  /** Whether the region has reached the step at which the first visitor finds it. */
  readonly isAtOpening?: (scene: Scene) => boolean;
}

/** In the order of `REGIONS`. Visitors take part in the first region, which they find at its ideas. */
const PARTS: readonly Part[] = [
  { topic: 0, tempo: 1 },
  { topic: 1, tempo: 1.3, isAtOpening: ({ item }) => item?.breakout?.ranking?.isOpen === false },
  {
    topic: 1,
    tempo: 1.7,
    isAtOpening: ({ item, focus }) =>
      focus !== null && focus.paragraphId === item?.recommendations[0]?.currentVersion.paragraphs[1]?.paragraphId,
  },
  { topic: 0, tempo: 2.2, isAtOpening: ({ ballot }) => ballot !== null && ballot.amendment === null },
  { topic: 2, tempo: 3, isAtOpening: ({ item, ballot }) => !ballot && item?.recommendations[0]?.state === "ADOPTED" },
];

/** On a slow machine, the first visitor does not wait for the opening scene, but sees the regions hurry to it. */
const LONGEST_WAIT_MS = 2_000;
/** In seconds: how long the opening scene lasts at least, and how long the wall shows the last result. */
const OPENING_TIME = 20;
const CLOSING_TIME = 6;

interface RegionalItems {
  readonly position: number;
  readonly regionalItems: readonly {
    readonly roundTable: { id: string; region: { code: string }; facilitator: object | null };
  }[];
}

interface Region {
  readonly roundTableId: string;
  readonly sitting: Sitting;
  readonly part: Part;
}

/** Plays the regions while they work on one item of the plenary, and then brings everybody back. */
export class Split {
  private hasEnded = false;
  /** Resolves when the regions of a new meeting have reached their opening scene. */
  private skipping: Promise<unknown> | null = null;

  private constructor(
    private readonly meeting: Meeting,
    private readonly agendaItemId: string,
    private readonly regions: readonly Region[],
  ) {}

  /** A region without a facilitator gets one. Regions that a visitor has created are left to the visitor. */
  static async open(meeting: Meeting, agendaItemId: string): Promise<Split> {
    const { simulation, people } = meeting;
    const plenaryChair = simulation.person("facilitator-plenary");
    const { node } = await plenaryChair.query<{ node: RegionalItems }>("DemoRegions", { id: agendaItemId });
    const regions = REGIONS.map(async ({ code, roundTableRef }, index): Promise<Region[]> => {
      const roundTable = node.regionalItems.find((copy) => copy.roundTable.region.code === code)?.roundTable;
      if (!roundTable) return [];
      const [roundTableId, part] = [roundTable.id, PARTS[index]!];
      const chair = simulation.person(`facilitator-${roundTableRef}`);
      if (!roundTable.facilitator) {
        const { participationId } = people[chair.ref]!;
        await simulation.mutate(plenaryChair, "DemoAppoint", { roundTableId, participationId, role: "FACILITATOR" });
        await simulation.mutate(chair, "TakeChair", { roundTableId });
      }
      const { topic, tempo } = part;
      const setting = { roundTableId, chair, steps: regionSteps, story: node.position - 1, topic, tempo };
      const sitting = new Sitting(meeting, setting);
      return (await sitting.open()) ? [{ roundTableId, sitting, part }] : [];
    });
    return new Split(meeting, agendaItemId, (await Promise.all(regions)).flat());
  }

  /** Begins to bring each region of a new meeting to another step. Returns when visitors can enter. */
  async skipToOpening(): Promise<Opening> {
    const { meeting, regions } = this;
    const roundTableIds = regions.map(({ roundTableId }) => roundTableId);
    const visitedId = roundTableIds[0]!;
    const chair = meeting.simulation.person("facilitator-plenary");
    const screen = await chair.mutate<{ accessCode: string }>("OpenHallScreen", { roundTableId: visitedId });
    if ("code" in screen) throw new Error(`The hall screen cannot be opened: ${screen.message}`);
    const [visited, ...others] = regions;
    // Its first ideas come in meanwhile.
    visited!.sitting.linger(Infinity);
    this.skipping = Promise.all(others.map(({ sitting, part }) => sitting.skipTo(part.isAtOpening!))).then(() => {
      visited!.sitting.linger(0);
      for (const { sitting } of others) sitting.linger(OPENING_TIME);
    });
    await Promise.race([this.skipping, sleep(LONGEST_WAIT_MS)]);
    return { roundTableIds, visitedId, hallCode: screen.accessCode };
  }

  /** Ends when the plenary is no longer split on this item, whoever has brought it back. */
  async play(readSplitItemId: () => Promise<string | undefined>): Promise<void> {
    const playing = this.regions.map((region) => this.playRegion(region));
    await Promise.all([...playing, this.awaitReturn(readSplitItemId)]);
  }

  private async playRegion({ sitting, part }: Region): Promise<void> {
    const { simulation, isStopping } = this.meeting;
    if (part.isAtOpening) await this.skipping;
    while (!this.hasEnded && !isStopping()) {
      await sitting.turn();
      // Visitors see the other regions mostly on the wall, so these need fewer turns.
      await simulation.pace.pause(part === PARTS[0] ? 0.3 : 0.7 / part.tempo);
    }
  }

  private async awaitReturn(readSplitItemId: () => Promise<string | undefined>): Promise<void> {
    const { agendaItemId, regions } = this;
    const { simulation, isStopping } = this.meeting;
    for (let seconds = 0; !isStopping() && (await readSplitItemId()) === agendaItemId;) {
      seconds = regions.every(({ sitting }) => sitting.isDone) ? seconds + 1 : 0;
      if (
        seconds > CLOSING_TIME &&
        (await simulation.mutate(simulation.person("facilitator-plenary"), "DemoReturnToPlenary", { agendaItemId }))
      )
        break;
      await simulation.pace.pause(1);
    }
    this.hasEnded = true;
  }
}
