import { textIn } from "../phrases.js";
import { REGIONS } from "../regions.js";
import { QUESTION } from "../script-breakout.js";
import { wallSteps } from "./chair.js";
import { plenarySteps } from "./report-back.js";
import { CHAIR, type Meeting, Sitting } from "./sitting.js";
import { playYear } from "./year.js";

/** What the server needs to let visitors in. */
export interface Opening {
  readonly roundTableIds: readonly string[];
  readonly visitedId: string;
  readonly hallCode: string;
  readonly plenaryHallCode: string;
}

interface Plenary {
  readonly state: string;
  readonly splitItem: { readonly id: string } | null;
  readonly agendaItems: readonly { readonly id: string }[];
}

interface Region {
  readonly roundTableId: string;
  /** Its place in `REGIONS`. */
  readonly place: number;
  /** The ref of the person who can be appointed to chair it. */
  readonly facilitator: string;
  readonly hasFacilitator: boolean;
}

interface RegionalItems {
  readonly regionalItems: readonly {
    readonly roundTable: { id: string; region: { code: string }; appointments: readonly { role: string }[] };
  }[];
}

/** The shortest plan that the server takes. Its clock runs in real time, whatever the speed of the simulation. */
const SCHEDULE = { minutes: 3, plan: { ideaMinutes: 1, priorityMinutes: 1, textMinutes: 1 } };
/** The regions work at different speeds. In the order of `REGIONS`. */
const TEMPOS = [1, 1.5, 1.2, 2, 1.4];
/** In seconds: how long the wall shows the last result, and when the pages around the sitting are filled. */
const CLOSING_TIME = 6;
const YEAR_DELAY = 12;

/**
 * Plays the meeting until the plenary is closed or the process stops. A new meeting has `onOpening`, which is called when
 * visitors can enter. Only then does the chair split the plenary.
 */
export async function playPlenary(
  meeting: Meeting,
  conferenceId: string,
  onOpening: ((opening: Opening) => void) | null,
): Promise<void> {
  const { simulation, plenaryId } = meeting;
  // If a visitor asks the plenary itself for ideas, it says what the second region says.
  const plenary = new Sitting(meeting, { roundTableId: plenaryId, steps: plenarySteps, part: 1, tempo: 1 });
  if (!(await plenary.open())) return;
  const fillYear = async (): Promise<void> => {
    await simulation.pace.pause(YEAR_DELAY);
    await playYear(simulation, conferenceId, plenary.delegationIds, meeting.audience().locale);
  };
  if (onOpening) onOpening(await begin(meeting, conferenceId));
  const year = onOpening && fillYear();
  while (!meeting.isStopping()) {
    const { state, splitItem, agendaItems } = await readPlenary(meeting);
    if (state === "CLOSED") break;
    await seatFacilitators(meeting, agendaItems[0]!.id);
    await (splitItem ? playSplit(meeting, splitItem.id) : plenary.turn());
    await simulation.pace.pause(0.4);
  }
  await year;
}

async function begin(meeting: Meeting, conferenceId: string): Promise<Opening> {
  const { simulation, plenaryId } = meeting;
  const chair = simulation.person(CHAIR);
  const { locale } = meeting.audience();
  const agendaItemId = (await readPlenary(meeting)).agendaItems[0]!.id;
  const question = textIn(QUESTION, locale);
  // So the filled button of a visitor asks for consensus too, and a visitor's words, which nobody translates, hold up no text.
  const rules = { kind: "PLENARY", mode: "CONSENSUS", hasLanguageGate: false };
  await simulation.mutate(chair, "ChangeRules", { conferenceId, bodies: [rules] });
  await simulation.mutate(chair, "TakeChair", { roundTableId: plenaryId });
  await simulation.mutate(chair, "TakeUpAgendaItem", { agendaItemId });
  await simulation.mutate(chair, "SplitByRegion", { agendaItemId, question, locale, ...SCHEDULE });
  const roundTableIds = (await readRegions(meeting, agendaItemId)).map(({ roundTableId }) => roundTableId);
  const openHall = async (roundTableId: string): Promise<string> => {
    const screen = await chair.mutate<{ accessCode: string }>("OpenHallScreen", { roundTableId });
    if ("code" in screen) throw new Error(`The hall screen cannot be opened: ${screen.message}`);
    return screen.accessCode;
  };
  const visitedId = roundTableIds[0]!;
  return { roundTableIds, visitedId, hallCode: await openHall(visitedId), plenaryHallCode: await openHall(plenaryId) };
}

/** Plays the regions until the plenary is back. The simulated chair brings it back when all have decided. */
async function playSplit(meeting: Meeting, agendaItemId: string): Promise<void> {
  const { simulation, isStopping, audience } = meeting;
  const sittings: Sitting[] = [];
  for (const { roundTableId, place, facilitator } of await readRegions(meeting, agendaItemId)) {
    const setting = { roundTableId, steps: wallSteps, part: place, tempo: TEMPOS[place]!, facilitator };
    const sitting = new Sitting(meeting, setting);
    if (await sitting.open()) sittings.push(sitting);
  }
  let hasEnded = false;
  const playing = sittings.map(async (sitting) => {
    while (!hasEnded && !isStopping()) {
      await sitting.turn();
      await simulation.pace.pause(0.6);
    }
  });
  const awaitReturn = async (): Promise<void> => {
    for (let seconds = 0; !isStopping() && (await readPlenary(meeting)).splitItem?.id === agendaItemId;) {
      await seatFacilitators(meeting, agendaItemId);
      seconds = sittings.every(({ isDone }) => isDone) && !audience().visitors.includes(CHAIR) ? seconds + 1 : 0;
      const input = { agendaItemId, showsTable: false, bringsIdeas: true };
      if (seconds > CLOSING_TIME && (await simulation.mutate(simulation.person(CHAIR), "ReturnToPlenary", input)))
        break;
      await simulation.pace.pause(1);
    }
    hasEnded = true;
  };
  await Promise.all([...playing, awaitReturn()]);
}

/** A region has no lead, unless a visitor comes as its facilitator. */
async function seatFacilitators(meeting: Meeting, agendaItemId: string): Promise<void> {
  const { simulation, people, audience } = meeting;
  const { visitors } = audience();
  if (!REGIONS.some(({ roundTableRef }) => visitors.includes(`facilitator-${roundTableRef}`))) return;
  for (const { roundTableId, facilitator, hasFacilitator } of await readRegions(meeting, agendaItemId)) {
    if (hasFacilitator || !visitors.includes(facilitator)) continue;
    const input = { roundTableId, participationId: people[facilitator]!.participationId, role: "FACILITATOR" };
    await simulation.mutate(simulation.person(CHAIR), "Appoint", input);
    await simulation.mutate(simulation.person(facilitator), "TakeChair", { roundTableId });
  }
}

async function readPlenary({ simulation, plenaryId }: Meeting): Promise<Plenary> {
  return (await simulation.person(CHAIR).query<{ roundTable: Plenary }>("DemoSplit", { id: plenaryId })).roundTable;
}

/** Regions that a visitor has created are left to the visitor. */
async function readRegions({ simulation }: Meeting, id: string): Promise<Region[]> {
  const { node } = await simulation.person(CHAIR).query<{ node: RegionalItems }>("DemoRegions", { id });
  return REGIONS.flatMap(({ code, roundTableRef }, place) => {
    const roundTable = node.regionalItems.find((copy) => copy.roundTable.region.code === code)?.roundTable;
    if (!roundTable) return [];
    const hasFacilitator = roundTable.appointments.some(({ role }) => role === "FACILITATOR");
    return { roundTableId: roundTable.id, place, facilitator: `facilitator-${roundTableRef}`, hasFacilitator };
  });
}
