import { LOCALES, PREAMBLE, textIn } from "./phrases.js";
import type { RoundTable } from "./round-table.js";

interface RecommendationsResult {
  readonly roundTable: {
    readonly agendaItems: readonly { recommendations: readonly { id: string; state: string }[] }[];
  } | null;
}

interface UndecidedResult {
  readonly conference: { readonly undecidedRecommendations: readonly { id: string }[] };
}

/** The secretariat puts the texts that the plenary adopted into order and publishes them as the conclusions. */
export async function publishConclusions(
  { simulation, id: roundTableId }: RoundTable,
  conferenceId: string,
): Promise<void> {
  const secretariat = simulation.person("secretariat");
  const result = await simulation.query<RecommendationsResult>(secretariat, "RecommendationsOfRoundTable", {
    roundTableId,
  });
  const texts = result?.roundTable?.agendaItems.flatMap(({ recommendations }) => recommendations) ?? [];
  const recommendationIds = texts.flatMap(({ id, state }) => (state === "ENDORSED" ? [id] : []));
  const before = await simulation.query<{ conference: { conclusionsDocument: { version: number } | null } | null }>(
    secretariat,
    "ConclusionsDocument",
    { conferenceId },
  );
  const expectedVersion = before?.conference?.conclusionsDocument?.version ?? 0;
  const preamble = LOCALES.map((locale) => ({ locale, text: textIn(PREAMBLE, locale) }));
  await simulation.pace.pause(60);
  const input = { conferenceId, expectedVersion, recommendationIds, preamble };
  if (!(await simulation.mutate(secretariat, "ArrangeConclusions", input))) return;
  await simulation.pace.pause(60);
  const open = await simulation.query<UndecidedResult>(secretariat, "UndecidedTexts", { conferenceId });
  const leftOutIds = open?.conference.undecidedRecommendations.map(({ id }) => id);
  const publication = { conferenceId, expectedVersion: expectedVersion + 1, leftOutIds };
  if (await simulation.mutate(secretariat, "PublishConclusions", publication))
    simulation.report("", `the conclusions are published: ${recommendationIds.length} texts`);
}
