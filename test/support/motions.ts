import type { OpenRoundTable } from "./open-round-table.js";
import { expectSuccess } from "./presentation.js";
import type { TestText } from "./texts.js";

/** A preamble, a heading, the paragraphs 1, 1 (a), 1 (b) and 2, and an annex with one paragraph. */
export const STRUCTURED_PARAGRAPHS = [
  { kind: "PREAMBULAR", text: "Aware that ports are rarely checked at night," },
  { kind: "OPERATIVE", level: "HEADING", text: "Ports" },
  { kind: "OPERATIVE", text: "Asks members:" },
  { kind: "OPERATIVE", level: "SUBPARAGRAPH", text: "To staff their ports at night;" },
  { kind: "OPERATIVE", level: "SUBPARAGRAPH", text: "To share their rosters;" },
  { kind: "OPERATIVE", text: "Decides to return to the matter." },
  { kind: "OPERATIVE", level: "ANNEX", text: "List of ports" },
  { kind: "OPERATIVE", text: "Mpulungu" },
] as const;

/** Proposes a text as Zambia. */
export async function proposeStructuredText(
  { heads, agendaItemId }: OpenRoundTable,
  paragraphs: readonly object[] = STRUCTURED_PARAGRAPHS,
): Promise<TestText> {
  const input = { agendaItemId, title: "Ports at night", paragraphs };
  const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  const { recommendation } = await expectSuccess(heads.get("head-zm")!.mutate("proposeRecommendation", input, fields));
  const paragraphIds = recommendation.currentVersion.paragraphs.map((one: any) => one.paragraphId);
  return { id: recommendation.id, paragraphIds };
}

/** Opens a separate vote on the paragraphs or, without any, a motion to take no action. */
export async function openMotion(
  { chair }: OpenRoundTable,
  recommendationId: string,
  paragraphIds: readonly string[] | null = null,
  terms: object = {},
): Promise<{ readonly id: string; readonly ballotId: string }> {
  const input = { recommendationId, kind: paragraphIds ? "SEPARATE_VOTE" : "NO_ACTION", paragraphIds, ...terms };
  const { motion } = await expectSuccess(chair.mutate("openMotion", input, "motion { id ballot { id } }"));
  return { id: motion.id, ballotId: motion.ballot.id };
}

/** Lets the first delegations vote, then closes the ballot and declares its decision. */
export async function voteAndDeclare(
  { chair, heads }: OpenRoundTable,
  ballotId: string,
  choices: readonly string[],
): Promise<void> {
  for (const [index, choice] of choices.entries())
    await expectSuccess([...heads.values()][index]!.mutate("castVote", { ballotId, choice }));
  await expectSuccess(chair.mutate("closeBallot", { ballotId }));
  await expectSuccess(chair.mutate("declareDecision", { ballotId }));
}
