import type { Client } from "./client.js";
import type { TestConference } from "./conference.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "./open-round-table.js";

/** Two regional round tables, and the plenary to which they forward texts. */
export interface Regions {
  readonly africa: OpenRoundTable;
  readonly americas: OpenRoundTable;
  readonly plenaryId: string;
  readonly plenaryChair: Client;
}

/** Opens both regional round tables. */
export async function openRegions(conference: TestConference): Promise<Regions> {
  return {
    africa: await openRoundTable(conference),
    americas: await openRoundTable(conference, "americas", ["head-ca", "head-us"]),
    plenaryId: conference.roundTableIds.get("plenary")!,
    plenaryChair: await conference.as("facilitator-plenary"),
  };
}

/** Makes the round table adopt a text with a single vote. */
export async function adopt(roundTable: OpenRoundTable, recommendationId = roundTable.recommendationId): Promise<void> {
  const ballotId = await openBallot({ ...roundTable, recommendationId }, { tallyVisibility: "LIVE" });
  const [head] = roundTable.heads.values();
  await head!.execute("CastVote", { ballotId, choice: "FOR" });
  const closed = await roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { decision { outcome } }");
  if (closed.ballot?.decision?.outcome !== "ADOPTED") throw new Error(JSON.stringify(closed));
}

/** Forwards an adopted text as the chair. Returns the id of its copy in the plenary. */
export async function forward(
  plenary: Pick<Regions, "plenaryId" | "plenaryChair">,
  roundTable: OpenRoundTable,
  recommendationId = roundTable.recommendationId,
): Promise<string> {
  const result = await roundTable.chair.mutate(
    "forwardRecommendation",
    await toFirstItem(roundTable.chair, recommendationId),
    "recommendation { state }",
  );
  if (result.recommendation?.state !== "FORWARDED") throw new Error(JSON.stringify(result));
  const copies = await plenaryTexts(plenary);
  return copies.at(-1)!.id;
}

/** Returns the input that forwards a text to the first open item of the plenary. */
export async function toFirstItem(client: Client, recommendationId: string) {
  const { data } = await client.send(
    `{ recommendation(id: "${recommendationId}") { forwardingTargets { agendaItemId } } }`,
  );
  return { recommendationId, agendaItemId: data.recommendation?.forwardingTargets?.[0]?.agendaItemId };
}

/** Returns the texts of the plenary in the order of their symbols. */
export async function plenaryTexts({
  plenaryChair,
  plenaryId,
}: Pick<Regions, "plenaryId" | "plenaryChair">): Promise<{ id: string; symbol: string }[]> {
  const { data } = await plenaryChair.send(
    "query($id: ID!) { roundTable(id: $id) { agendaItems { recommendations { id symbol } } } }",
    { id: plenaryId },
  );
  const items = data.roundTable.agendaItems as { recommendations: { id: string; symbol: string }[] }[];
  const numberOf = ({ symbol }: { symbol: string }): number => Number(symbol.split(".").at(-1));
  return items.flatMap((item) => item.recommendations).sort((a, b) => numberOf(a) - numberOf(b));
}

/** Proposes a new text as a delegation, under the current agenda item. Returns its id. */
export async function propose(roundTable: OpenRoundTable, ref: string, text: object): Promise<string> {
  const result = await roundTable.heads
    .get(ref)!
    .mutate("proposeRecommendation", { agendaItemId: roundTable.agendaItemId, ...text }, "recommendation { id }");
  if (!result.recommendation) throw new Error(JSON.stringify(result));
  return result.recommendation.id as string;
}
