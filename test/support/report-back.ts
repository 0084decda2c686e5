import type { Client } from "./client.js";
import { proposeText, type RegionalItem } from "./split.js";
import { change, read } from "./structure.js";

/** Decides a text by a recorded vote of these heads, or by consensus if there are none. */
export async function decideText(
  chair: Client,
  recommendationId: string,
  votes: readonly (readonly [Client, "FOR" | "AGAINST"])[] = [],
): Promise<void> {
  const mode = votes.length > 0 ? "RECORDED" : "CONSENSUS";
  const ballotId = (await change(chair, "openBallot", { recommendationId, mode }, "ballot { id }")).ballot.id;
  for (const [head, choice] of votes) await change(head, "castVote", { ballotId, choice });
  for (const step of ["closeBallot", "declareDecision"]) await change(chair, step, { ballotId });
}

/** Asks for consensus on a text, to which this head objects. */
export async function takeOut(chair: Client, head: Client, recommendationId: string): Promise<void> {
  const input = { recommendationId, mode: "CONSENSUS" };
  const ballotId = (await change(chair, "openBallot", input, "ballot { id }")).ballot.id;
  await change(head, "objectToConsensus", { ballotId });
  for (const step of ["closeBallot", "declareDecision"]) await chair.mutate(step, { ballotId });
}

export async function adoptInRegion(chair: Client, head: Client, region: RegionalItem, title: string): Promise<void> {
  await decideText(chair, await proposeText(head, region, title));
}

/** Returns the ids of a round table's texts with this title. */
export async function textsTitled(client: Client, roundTableId: string, title: string): Promise<string[]> {
  const { recommendations } = await read(client, "roundTable", roundTableId, "recommendations { id title }");
  return recommendations.flatMap((text: any) => (text.title === title ? text.id : []));
}

export async function mergeTexts(chair: Client, agendaItemId: string, recommendationIds: string[], title: string) {
  const input = { agendaItemId, recommendationIds, title };
  return (await change(chair, "mergeRecommendations", input, "recommendation { id }")).recommendation.id as string;
}
