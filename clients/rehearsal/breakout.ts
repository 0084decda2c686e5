import { type Locale, textIn } from "./phrases.js";
import type { Translations } from "./regions.js";
import { PRIORITIES_ITEM, QUESTION, TOPICS } from "./script-breakout.js";
import type { BreakoutScript, IdeaScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";

/** Plays a breakout from the first idea to the report. Returns the id of the first priority; null if there is none. */
export async function playBreakout(
  roundTable: RoundTable,
  agendaItemId: string,
  script: BreakoutScript,
): Promise<string | null> {
  const { simulation, chair, code } = roundTable;
  const input = { agendaItemId, question: QUESTION.en, hidesNames: script.hidesNames };
  const breakoutId = (await simulation.mutate<{ breakout: { id: string } }>(chair, "OpenBreakout", input))?.breakout.id;
  if (!breakoutId) return null;
  for (const [locale, question] of translationsOf(QUESTION))
    await simulation.mutate(chair, "ChangeBreakout", { breakoutId, question, locale });
  const ideaIds = await Promise.all(script.ideas.map((idea) => playIdea(roundTable, breakoutId, idea)));
  const topicIds: string[] = [];
  for (const [index, titles] of TOPICS.entries()) {
    const own = ideaIds.filter((_id, at) => script.ideas[at]!.topic === index);
    const topicId = await group(roundTable, breakoutId, titles, own);
    if (!topicId) return null;
    topicIds.push(topicId);
  }
  const first = await rank(
    roundTable,
    breakoutId,
    script.priorities.map((one) => ({ ...one, topicIds: one.topics.map((at) => topicIds[at]!) })),
  );
  await simulation.mutate(chair, "CloseBreakout", { breakoutId });
  simulation.report(code, `breakout: ${script.ideas.length} ideas, and the first priority is ${first ?? "open"}`);
  return topicIds[TOPICS.findIndex(({ en }) => en === first)] ?? null;
}

/** The secretariat puts the equal topics of the regions into one row, and the chair of the plenary shows the table. */
export async function playPriorityTable({
  simulation,
  chair,
  code,
  items,
  id: roundTableId,
}: RoundTable): Promise<void> {
  const secretariat = simulation.person("secretariat");
  const found = await simulation.query<{ roundTable: TableResult }>(secretariat, "RegionPriorities", { roundTableId });
  const reported = found?.roundTable.priorityTable.reports.flatMap(({ reportedTopics }) => reportedTopics) ?? [];
  const agendaItemId = items.get(PRIORITIES_ITEM);
  if (!agendaItemId || !(await simulation.mutate(chair, "TakeUpAgendaItem", { agendaItemId }))) return;
  for (const titles of reported.length > 0 ? TOPICS : []) {
    const topicIds = reported.filter(({ title }) => title === titles.en).map(({ id }) => id);
    const input = { roundTableId, title: titles.en, topicIds, idempotencyKey: secretariat.idempotencyKey() };
    const created = await simulation.mutate<TableResult>(secretariat, "CreatePriorityRow", input);
    const rowId = created?.priorityTable.rows.find(({ title }) => title === titles.en)?.id;
    if (rowId)
      for (const [locale, title] of translationsOf(titles))
        await simulation.mutate(secretariat, "RenamePriorityRow", { rowId, title, locale });
  }
  if (reported.length > 0 && (await simulation.mutate(chair, "ShowPriorityTable", { agendaItemId, isShown: true }))) {
    simulation.report(code, "the priorities of the regions are on the screens");
    await simulation.pace.pause(45);
  }
  await simulation.mutate(chair, "CloseAgendaItem", { agendaItemId });
}

interface TableResult {
  readonly priorityTable: {
    readonly reports: readonly { readonly reportedTopics: readonly { id: string; title: string }[] }[];
    readonly rows: readonly { id: string; title: string }[];
  };
}

const translationsOf = (words: Translations): [Locale, string][] =>
  (["FR", "ES", "AR"] as const).map((locale) => [locale, textIn(words, locale)]);

async function playIdea({ simulation }: RoundTable, breakoutId: string, idea: IdeaScript): Promise<string | undefined> {
  await simulation.pace.pause(idea.after);
  const author = simulation.head(idea.who);
  const input = {
    breakoutId,
    kind: idea.kind,
    body: idea.words,
    locale: idea.locale,
    idempotencyKey: author.idempotencyKey(),
  };
  const ideaId = (await simulation.mutate<{ idea: { id: string } }>(author, "PostIdea", input))?.idea.id;
  for (const who of ideaId ? idea.supporters : []) {
    await simulation.pace.pause(4);
    await simulation.mutate(simulation.head(who), "SupportIdea", { ideaId, isSupported: true });
  }
  return ideaId;
}

async function group(
  { simulation, chair }: RoundTable,
  breakoutId: string,
  titles: Translations,
  ideaIds: readonly (string | undefined)[],
): Promise<string | undefined> {
  const input = { breakoutId, title: titles.en, locale: "EN", idempotencyKey: chair.idempotencyKey() };
  const topicId = (await simulation.mutate<{ topic: { id: string } }>(chair, "CreateIdeaTopic", input))?.topic.id;
  if (!topicId) return undefined;
  for (const [locale, title] of translationsOf(titles))
    await simulation.mutate(chair, "RenameIdeaTopic", { topicId, title, locale });
  for (const ideaId of ideaIds.filter(Boolean)) {
    await simulation.pace.pause(3);
    await simulation.mutate(chair, "MoveIdea", { ideaId, topicId });
  }
  return topicId;
}

/** Returns the English title of the first priority. */
async function rank(
  { simulation, chair }: RoundTable,
  breakoutId: string,
  answers: readonly { readonly who: string; readonly topicIds: readonly string[]; readonly after: number }[],
): Promise<string | undefined> {
  type Result = { ranking: { id: string; result: { topic: { title: string } }[] | null } };
  const opened = await simulation.mutate<Result>(chair, "OpenRanking", {
    breakoutId,
    idempotencyKey: chair.idempotencyKey(),
  });
  if (!opened) return undefined;
  const rankingId = opened.ranking.id;
  await Promise.all(
    answers.map(async ({ who, topicIds, after }) => {
      await simulation.pace.pause(after);
      await simulation.mutate(simulation.head(who), "NamePriorities", { rankingId, topicIds });
    }),
  );
  const closed = await simulation.mutate<Result>(chair, "CloseRanking", { rankingId });
  await simulation.pace.pause(20);
  await simulation.mutate(chair, "ReportPriorities", { rankingId });
  return closed?.ranking.result?.[0]?.topic.title;
}
