import { createTopics, openRanking } from "./bursts.js";
import type { Cost } from "./cluster.js";
import { prepareEndorsing } from "./endorsing.js";
import { followMove } from "./moving.js";
import { fillRooms, Room, type WithId } from "./room.js";
import type { Venue } from "./venue.js";
import { measureWall } from "./wall.js";

const AGENDA = "query ($id: ID!) { roundTable(id: $id) { agendaItems { id } } }";
/** The ideas stay open during all busy minutes. */
const STEPS = { ideaMinutes: 30, priorityMinutes: 5, textMinutes: 10 };

/**
 * The phones arrive at a plenary, move to their regions, work there with and without the wall, come back and endorse.
 *
 * The part `arrival` runs first, so the server is warm when the phones arrive at the plenary. The regions exist, but
 * the split creates their round tables. After the events of a move, a phone sends the web app's queries at random
 * moments within two seconds (`moving.ts`). It then ends its subscriptions and loads the other round table over the
 * same socket. The plenary's chair and hall load their page again; those of the regions arrive after the split, and are
 * not counted in a move. A failed request or subscription, or a phone at the wrong round table, fails the run. After
 * the return, five texts are endorsed together by recorded votes (`endorsing.ts`).
 *
 * The split has a plan, whose ideas stay open. Beside each of its busy minutes, a delegation in every region proposes
 * an amendment, all others support it, and the chair agrees it. An open wall follows the web app's query for each card,
 * and asks for its messages every five seconds (`wall.ts`).
 */
export async function measureSplit(venue: Venue): Promise<void> {
  const { cluster, plan, seatings } = venue;
  await venue.regions();
  const plenary = await Room.open(cluster, seatings.split.plenary);
  const secretariat = plenary.chair.device;
  const arrival = await cluster.costOf("plenary", () => fillRooms([plenary], plan.arrivingAtOnce));
  const report = (step: string, cost: Cost, failed: number): void => {
    const values = { ...cost, toPlenary: cost.cpu / arrival.cpu, toRegions: cost.cpu / venue.arrival!.cpu, failed };
    venue.measurements.push({ table: "Moves: times in s", labels: { step }, values });
  };
  const measure = async (step: string, work: () => Promise<void>): Promise<void> => {
    const earlier = venue.failedRequests.length;
    report(step, await cluster.costOf(step, work), venue.failedRequests.length - earlier);
  };
  const move = (step: string, name: string, input: object): Promise<void> =>
    measure(step, async () => {
      const moves = plenary.phones.map((phone) => venue.attempt(followMove(phone, plan.spreadMilliseconds)));
      await secretariat.mutate(name, input);
      await Promise.all([...moves, reloadStaff(plenary)]);
    });
  report("arrival at the plenary", arrival, 0);

  const agendaItemId = await goToSecondItem(plenary);
  await move("split", "SplitIntoRegions", { agendaItemId, question: "What holds us back?", minutes: 45, plan: STEPS });
  const rooms: Room[] = [];
  for (const seating of seatings.split.regions) {
    const phones = plenary.phones.filter((_, index) => seating.people.includes(plenary.seating.people[index]!));
    rooms.push(await Room.ofSplit(cluster, seating, phones, secretariat));
  }
  requirePlaces(rooms);
  await measureWall(venue, rooms, secretariat, agendaItemId);
  for (const room of rooms) {
    const ranking = await openRanking(room, await createTopics(room));
    await Promise.all(ranking.send());
    await ranking.end!();
  }
  await move("return", "BringEverybodyBack", { agendaItemId, showsTable: false });
  requirePlaces([plenary]);
  await measure("endorsing five texts", await prepareEndorsing(venue, plenary, agendaItemId));
}

async function goToSecondItem({ chair: { device }, place }: Room): Promise<string> {
  const { agendaItems } = await device.request<{ agendaItems: WithId[] }>(AGENDA, { id: place.roundTableId });
  await device.mutate("FacilitatorCloseAgendaItem", { agendaItemId: place.agendaItemId });
  await device.mutate("FacilitatorTakeUpAgendaItem", { agendaItemId: agendaItems[1]!.id });
  return agendaItems[1]!.id;
}

function reloadStaff({ chair, hall, place }: Room): Promise<unknown> {
  const id = place.roundTableId;
  return Promise.all([
    chair.device.send("FacilitatorRoundTable", { id, locale: chair.device.locale }),
    hall.device.send("HallRoundTable", { id, locale: hall.device.locale }),
  ]);
}

function requirePlaces(rooms: readonly Room[]): void {
  const lost = rooms.flatMap(({ phones, place }) =>
    phones.filter((phone) => phone.place.roundTableId !== place.roundTableId),
  );
  if (lost.length > 0) throw new Error(`${lost.length} phones are not at their round table.`);
}
