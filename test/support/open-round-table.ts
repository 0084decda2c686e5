import { asRead } from "./as-read.js";
import type { Client, Watch } from "./client.js";
import type { TestConference } from "./conference.js";

/**
 * An open round table with its first agenda item under discussion, delegations that are checked in, and a text to vote
 * on.
 */
export interface OpenRoundTable {
  readonly id: string;
  readonly agendaItemId: string;
  readonly recommendationId: string;
  readonly chair: Client;
  /** The heads of delegation that are checked in, by ref. */
  readonly heads: ReadonlyMap<string, Client>;
}

/** Opens a round table and checks in the heads in `present`, by default those of all African delegations. */
export async function openRoundTable(
  conference: TestConference,
  name = "africa",
  present: readonly string[] = conference.africanHeads,
): Promise<OpenRoundTable> {
  const id = conference.roundTableIds.get(name)!;
  const chair = await conference.as(`facilitator-${name}`);
  await chair.execute("OpenRoundTable", { roundTableId: id });
  const { data } = await chair.run("Room", { roundTableId: id });
  const item = data.roundTable.agendaItems[0];
  await chair.execute("TakeUpAgendaItem", { agendaItemId: item.id });
  const heads = new Map<string, Client>();
  for (const ref of present) {
    const head = await conference.as(ref);
    const result = await head.execute("CheckIn", { roundTableId: id });
    if (result.__typename !== "CheckInSuccess") throw new Error(`${ref}: ${JSON.stringify(result)}`);
    heads.set(ref, head);
  }
  return { id, agendaItemId: item.id, recommendationId: item.recommendations[0].id, chair, heads };
}

/** Opens a ballot on the round table's text. Returns its id. */
export async function openBallot(roundTable: OpenRoundTable, terms: object = {}): Promise<string> {
  const input = { recommendationId: roundTable.recommendationId, ...terms };
  const result = await asRead(input, (sent) => roundTable.chair.execute("OpenBallot", sent));
  if (!result.ballot) throw new Error(JSON.stringify(result));
  return result.ballot.id as string;
}

/** Returns the input of `callNextDelegation` for a chair who has seen all calls. */
export async function nextCall(chair: Client, ballotId: string) {
  const { data } = await chair.send(`{ ballot(id: "${ballotId}") { calledDelegations { number } } }`);
  return { ballotId, lastCall: data.ballot.calledDelegations.length };
}

/**
 * Subscribes to the events of a round table. The subscription starts at the current position, so it misses no event
 * even if it starts slowly. `selection` is selected on each event.
 */
export async function followRoundTable(client: Client, roundTableId: string, selection = "__typename"): Promise<Watch> {
  const variables = { id: roundTableId };
  const { data } = await client.send("query C($id: ID!) { roundTable(id: $id) { liveCursor } }", variables);
  return client.subscribe(
    `subscription F($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { ${selection} } }`,
    { ...variables, after: data.roundTable.liveCursor },
  );
}

/** Makes a person vice-chair of a round table while `work` runs. */
export async function asViceChair(
  roundTable: OpenRoundTable,
  secretariat: Client,
  client: Client,
  work: () => Promise<void>,
): Promise<void> {
  const { data } = await client.send("{ viewer { participations { id } } }");
  const participationId = data.viewer.participations[0].id;
  const input = { roundTableId: roundTable.id, participationId, role: "VICE_CHAIR" };
  const { appointment } = await secretariat.mutate("appoint", input, "appointment { id }");
  await work();
  await secretariat.mutate("endAppointment", { appointmentId: appointment.id });
}
