import { textIn, withProviso } from "./phrases.js";
import type { RecommendationScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";
import { type ParagraphOnScreen, readTextOnScreen } from "./text-on-screen.js";

/** How long the chair reads out a paragraph. */
const READING_SECONDS = 6;

/**
 * Goes through a text paragraph by paragraph. The chair enters one change that is said aloud, agrees what nobody opposes, and
 * calls `voteOn` with the ids of the other amendments to the paragraph.
 */
export async function playDrafting(
  roundTable: RoundTable,
  script: RecommendationScript,
  recommendationId: string,
  voteOn: (amendmentIds: ReadonlySet<string>) => Promise<void>,
): Promise<void> {
  const { simulation, chair, room, id: roundTableId, code } = roundTable;
  const read = () => readTextOnScreen(simulation, chair, recommendationId);
  const takenUp = new Set<string>();
  let isSaid = false;
  for (;;) {
    await room.waitForChair();
    const text = await read();
    const next = text?.paragraphs.find(({ id, isAgreed }) => !isAgreed && !takenUp.has(id));
    if (!text || !next || !(await room.takeUp(recommendationId, next.id))) break;
    takenUp.add(next.id);
    await simulation.pace.pause(READING_SECONDS);
    if (!isSaid && next.kind === "OPERATIVE" && next.amendments.length === 0)
      isSaid = await enterChange(roundTable, script, { recommendationId, expectedVersion: text.version }, next);
    await room.takePositions();
    const open = await agreeUnopposed(roundTable, recommendationId, next.id);
    if (open.size > 0) await voteOn(open);
    await room.waitForChair();
    const after = await read();
    if (after?.paragraphs.find(({ id }) => id === next.id)?.amendments.length !== 0) continue;
    const mark = { recommendationId, paragraphId: next.id, isAgreed: true, expectedVersion: after.version };
    await simulation.mutate(chair, "MarkParagraph", mark);
  }
  const { paragraphs = [] } = (await read()) ?? {};
  const agreed = paragraphs.filter(({ isAgreed }) => isAgreed).length;
  simulation.report(code, `${agreed} of ${paragraphs.length} paragraphs are agreed`);
  await simulation.mutate(chair, "EndFocus", { roundTableId });
}

/** A sponsor asks for a proviso, and the chair types it. Returns whether it was entered. */
async function enterChange(
  { simulation, chair, room, code }: RoundTable,
  { sponsors, proposer, locale }: RecommendationScript,
  version: { readonly recommendationId: string; readonly expectedVersion: number },
  { id: paragraphId, text }: ParagraphOnScreen,
): Promise<boolean> {
  const before = simulation.translations.get(text);
  if (!before) return false;
  const words = withProviso(before);
  simulation.rememberTranslations(words);
  const who = sponsors[0] ?? proposer;
  const onBehalfOfId = (await room.readRoom()).present.get(who);
  if (!onBehalfOfId) return false;
  const entered = await simulation.mutate(chair, "EnterAmendment", {
    ...version,
    kind: "REPLACE",
    paragraphId,
    text: textIn(words, locale),
    onBehalfOfId,
    idempotencyKey: chair.idempotencyKey(),
  });
  if (entered) simulation.report(code, `the chair enters a change that ${who.toUpperCase()} said aloud`);
  return entered !== null;
}

/** Reads the text again after each agreement, which may end other amendments. Returns the ids of those that stay open. */
async function agreeUnopposed(
  { simulation, chair, room, code }: RoundTable,
  recommendationId: string,
  paragraphId: string,
): Promise<Set<string>> {
  const tried = new Set<string>();
  for (;;) {
    await room.waitForChair();
    const text = await readTextOnScreen(simulation, chair, recommendationId);
    const open = text?.paragraphs.find(({ id }) => id === paragraphId)?.amendments ?? [];
    // The room has not answered an amendment that a person proposed a moment ago.
    const next = open.find(({ id, canBeAgreed }) => canBeAgreed && room.stances.has(id) && !tried.has(id));
    if (!next) return new Set(open.map(({ id }) => id));
    const { id: amendmentId, wordingHash, symbol } = next;
    tried.add(amendmentId);
    await simulation.pace.pause(5);
    const input = { amendmentId, wordingHash, expectedVersion: text!.version, idempotencyKey: chair.idempotencyKey() };
    if (await simulation.mutate(chair, "AgreeAmendment", input)) simulation.report(code, `amendment ${symbol}: agreed`);
  }
}
