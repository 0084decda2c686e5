import { playBreakout, playPriorityTable } from "./breakout.js";
import { playDebate } from "./debate.js";
import { discussText } from "./discussion.js";
import { agendaTitle } from "./phrases.js";
import { playPresentation } from "./presentation.js";
import type {
  AgendaItemScript,
  BallotScript,
  BreakoutScript,
  PresentationScript,
  RoundTableScript,
} from "./script-types.js";
import type { RoundTable } from "./round-table.js";
import { fileTranslations, playAmendments, proposeText, type TextReference } from "./recommendations.js";
import { describeDecision, playBallot } from "./votes.js";
import { readVersion } from "./text-on-screen.js";

/** While there is no quorum, the chair tries to open the sitting this many times, with a pause of `RETRY_SECONDS`. */
const OPENING_ATTEMPTS = 10;
const RETRY_SECONDS = 30;
/** The chair first tries to open the sitting after this time. Delegations that need longer arrive later. */
const ARRIVAL_SECONDS = 120;

/** Plays the sitting of a regional round table. Adopted texts are forwarded to the plenary's agenda item on the same subject. */
export async function playRegionalRoundTable(
  roundTable: RoundTable,
  script: RoundTableScript,
  breakout: BreakoutScript,
  plenary: ReadonlyMap<string, string>,
): Promise<void> {
  await playSitting(roundTable, script, null, async (agendaItemId, item) => {
    const isFirst = item === script.items[0];
    const topicId = isFirst ? await playBreakout(roundTable, agendaItemId, breakout) : null;
    await playDebate(roundTable, agendaItemId, item.speakers);
    const text = await proposeText(roundTable, agendaItemId, item.text, topicId);
    if (!text) return;
    if (isFirst)
      await discussText(
        roundTable,
        { agendaItemId, recommendationId: text.id, proposer: item.text.proposer },
        breakout.answers,
      );
    await playAmendments(roundTable, item.text, text);
    if (!(await decideText(roundTable, text, item.text.votes))) return;
    const target = plenary.get(agendaTitle(item.subject));
    const place = target ? { agendaItemId: target } : {};
    const input = { recommendationId: text.id, ...place, idempotencyKey: roundTable.chair.idempotencyKey() };
    if (await roundTable.simulation.mutate(roundTable.chair, "ForwardRecommendation", input))
      roundTable.simulation.report(roundTable.code, `${text.symbol} goes on to the plenary`);
  });
}

/** Plays the plenary. Texts on one subject are merged or handled one by one, then translated and decided. */
export async function playPlenary(
  roundTable: RoundTable,
  script: RoundTableScript,
  presentation: PresentationScript,
): Promise<void> {
  const begin = async (): Promise<void> => {
    await playPresentation(roundTable, presentation);
    await playPriorityTable(roundTable);
  };
  await playSitting(roundTable, script, begin, async (agendaItemId, item) => {
    const { simulation } = roundTable;
    const forwarded = await forwardedTexts(roundTable, agendaItemId);
    await playDebate(roundTable, agendaItemId, item.speakers);
    const own = forwarded.length === 0 ? await proposeText(roundTable, agendaItemId, item.text) : null;
    if (own) await playAmendments(roundTable, item.text, own);
    const texts = own ? [own] : await mergeTexts(roundTable, agendaItemId, item, forwarded);
    for (const [at, text] of texts.entries()) {
      await fileTranslations(simulation, text.id);
      await decideText(roundTable, text, own ? item.text.votes : item.decisions[at % item.decisions.length]!);
    }
  });
}

/** Opens the sitting, plays `begin` and all agenda items in order, and closes the sitting. */
async function playSitting(
  roundTable: RoundTable,
  script: RoundTableScript,
  begin: (() => Promise<void>) | null,
  play: (agendaItemId: string, item: AgendaItemScript) => Promise<void>,
): Promise<void> {
  const { simulation, id: roundTableId, chair, code } = roundTable;
  const arriving = Promise.all(
    script.arrivals.map(async ({ who, after }) => {
      await simulation.pace.pause(after);
      await simulation.mutate(simulation.head(who), "CheckIn", { roundTableId });
    }),
  );
  // It is awaited below. Without this, a stop before that would be an unhandled rejection.
  arriving.catch(() => undefined);
  await simulation.pace.pause(ARRIVAL_SECONDS);
  if (!(await openSitting(roundTable))) return void (await arriving);
  await begin?.();
  for (const item of script.items) {
    const agendaItemId = roundTable.items.get(agendaTitle(item.subject));
    if (!agendaItemId) continue;
    for (const who of item.late) await simulation.mutate(simulation.head(who), "CheckIn", { roundTableId });
    if (!(await simulation.mutate(chair, "TakeUpAgendaItem", { agendaItemId }))) continue;
    simulation.report(code, `takes up: ${agendaTitle(item.subject)}`);
    // All delegations must have checked in before the first vote.
    await arriving;
    await play(agendaItemId, item);
    await roundTable.room.waitForChair();
    await simulation.mutate(chair, "CloseAgendaItem", { agendaItemId });
    for (const who of item.leaving) await simulation.mutate(simulation.head(who), "CheckOut", { roundTableId });
  }
  if (await simulation.mutate(chair, "CloseRoundTable", { roundTableId }))
    simulation.report(code, "the sitting is closed");
}

async function openSitting({ simulation, id: roundTableId, chair, code }: RoundTable): Promise<boolean> {
  for (let attempt = 1; attempt <= OPENING_ATTEMPTS; attempt += 1) {
    if (await simulation.mutate(chair, "OpenRoundTable", { roundTableId })) {
      await simulation.mutate(chair, "TakeChair", { roundTableId });
      simulation.report(code, "the sitting is open");
      return true;
    }
    await simulation.pace.pause(RETRY_SECONDS);
  }
  simulation.report(code, "the sitting could not be opened");
  return false;
}

/** Plays ballots on a text until it is adopted. Returns whether it was adopted. */
async function decideText(
  roundTable: RoundTable,
  { id: recommendationId, symbol }: TextReference,
  votes: readonly BallotScript[],
): Promise<boolean> {
  for (const vote of votes) {
    const decision = await playBallot(roundTable, { recommendationId }, vote);
    const how = vote.mode.toLowerCase().replaceAll("_", " ");
    roundTable.simulation.report(roundTable.code, `${symbol} (${how}): ${describeDecision(decision)}`);
    if (decision?.outcome === "ADOPTED") return true;
  }
  return false;
}

interface ProposedText extends TextReference {
  readonly state: string;
  readonly proposedBy: { readonly country: { readonly code: string } | null };
}

/** Returns the proposed texts of an agenda item, sorted by proposer: the order of arrival must not influence the simulation. */
async function forwardedTexts(
  { simulation, chair, id: roundTableId }: RoundTable,
  agendaItemId: string,
): Promise<TextReference[]> {
  const result = await simulation.query<{
    roundTable: { agendaItems: { id: string; recommendations: ProposedText[] }[] } | null;
  }>(chair, "RecommendationsOfRoundTable", { roundTableId });
  const item = result?.roundTable?.agendaItems.find(({ id }) => id === agendaItemId);
  const waiting = item?.recommendations.filter(({ state }) => state === "PROPOSED") ?? [];
  const proposer = ({ proposedBy }: ProposedText): string => proposedBy.country?.code ?? "";
  return waiting.sort((a, b) => (proposer(a) < proposer(b) ? -1 : 1));
}

async function mergeTexts(
  roundTable: RoundTable,
  agendaItemId: string,
  item: AgendaItemScript,
  forwarded: readonly TextReference[],
): Promise<readonly TextReference[]> {
  if (!item.isMerged || forwarded.length < 2) return forwarded;
  const { simulation, chair } = roundTable;
  // Texts are merged in one language, so missing translations are filed first.
  let isComplete = true;
  for (const { id } of forwarded) isComplete = (await fileTranslations(simulation, id)) && isComplete;
  if (!isComplete) return forwarded;
  const recommendationIds = forwarded.map(({ id }) => id);
  const expectedVersions = await Promise.all(recommendationIds.map((id) => readVersion(simulation, chair, id)));
  const input = { agendaItemId, recommendationIds, expectedVersions, title: agendaTitle(item.subject), locale: "EN" };
  const result = await simulation.mutate<{ recommendation: TextReference }>(chair, "MergeRecommendations", {
    ...input,
    idempotencyKey: chair.idempotencyKey(),
  });
  if (!result) return forwarded;
  simulation.report(
    roundTable.code,
    `${forwarded.map(({ symbol }) => symbol).join(", ")} become ${result.recommendation.symbol}`,
  );
  return [result.recommendation];
}
