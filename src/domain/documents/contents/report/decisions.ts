import { isForListening } from "../../../../../common/programme.js";
import { type Block, optionalBlock } from "../../document.js";
import type { Wording } from "../../wording.js";
import { notesOn, remarkBlocks } from "../corrigenda.js";
import { paragraphBlock } from "../paragraph-block.rules.js";
import { factLine, section } from "./layout.rules.js";
import { itemHeading, type Meeting, type Text } from "./meeting-data.js";
import { isRejected, isUndecided, outcomeOf } from "./outcome.js";

/** The adopted texts by item, and then what was not adopted or not decided. A text that was merged is in none of them. */
export function decisionBlocks(meeting: Meeting, wording: Wording): Block[] {
  const { agendaItems, texts } = meeting;
  const adopted = agendaItems.flatMap((item) => {
    const ofItem = texts.filter(({ agendaItem }) => agendaItem.position === item.position);
    const blocks = ofItem.flatMap((text) => adoptedBlocks(text, wording));
    const heading = itemHeading(item, meeting, wording)
      ? wording.text("report.decisionsOn", { number: item.position, title: item.title })
      : wording.text("report.decisions");
    return section("heading", heading, blocks);
  });
  const none: Block[] = [
    { kind: "heading", text: wording.text("report.decisions") },
    { kind: "paragraph", text: wording.text("report.noneAdopted") },
  ];
  const withoutAdoption = texts.length === 0 && isForListening(meeting) ? presentedBlocks(meeting, wording) : none;
  const deferred = agendaItems
    .filter(({ state }) => state === "DEFERRED")
    .map(({ position: number, title }): Block => ({
      kind: "paragraph",
      text: wording.text("report.deferred", { number, title }),
    }));
  return [
    ...(adopted.length > 0 ? adopted : withoutAdoption),
    ...section("heading", wording.text("report.notAdopted"), tableOf(texts.filter(isRejected), meeting, wording)),
    ...section("heading", wording.text("report.undecided"), [
      ...tableOf(texts.filter(isUndecided), meeting, wording),
      ...deferred,
    ]),
  ];
}

/** Without the speakers, because the report names no person. */
function presentedBlocks({ agendaItems }: Meeting, wording: Wording): Block[] {
  const blocks = agendaItems
    .filter(({ state }) => state !== "DEFERRED")
    .flatMap(({ title, presentation }) => [
      ...optionalBlock("subheading", title),
      ...optionalBlock("paragraph", presentation?.abstract),
    ]);
  return section("heading", wording.text("programme.presentations"), blocks);
}

function adoptedBlocks(text: Text, wording: Wording): Block[] {
  const { symbol, state, decision, correctedText, corrigenda } = text;
  if (!correctedText) return [];
  const { title, locale, marks, paragraphs } = correctedText;
  const count = decision?.reservationCount ?? 0;
  const facts = [
    symbol,
    outcomeOf(text, wording),
    state === "FORWARDED" && wording.text("report.forwarded"),
    locale !== wording.locale && wording.text(`report.original.${locale}`),
  ];
  const lines = [originOf(text, wording), factLine(facts, wording)];
  return [
    { kind: "subheading", text: wording.list([title]) },
    { kind: "small", text: lines.filter(Boolean).join("\n") },
    ...optionalBlock("strong", decision?.proof?.isIntact === false && wording.text("ballot.altered")),
    ...optionalBlock("small", count > 0 && wording.text("report.reservations", { count })),
    ...remarkBlocks(marks, wording),
    ...paragraphs.map((paragraph) => paragraphBlock(paragraph)),
    ...corrigenda
      .flatMap((corrigendum) => notesOn(corrigendum, wording))
      .map((text): Block => ({ kind: "note", text })),
  ];
}

function originOf({ bodies, mergedSymbols, isChanged }: Text, wording: Wording): string | null {
  if (bodies.length === 0) return null;
  const names = wording.list(bodies.map(({ name }) => name));
  const origin = wording.text(mergedSymbols.length > 0 ? "report.mergedFrom" : "report.from", { names });
  return isChanged ? factLine([origin, wording.text("report.changed")], wording) : origin;
}

function tableOf(texts: readonly Text[], { agendaItems }: Meeting, wording: Wording): Block[] {
  if (texts.length === 0) return [];
  const rows = texts.map((text) => {
    const item = agendaItems.length > 1 && wording.text("report.item", { number: text.agendaItem.position });
    const lines = [text.title, factLine([text.symbol, item], wording), originOf(text, wording)];
    const isUnvoted = isUndecided(text) && !text.decision;
    return [lines.filter(Boolean).join("\n"), isUnvoted ? wording.text("report.noResult") : outcomeOf(text, wording)];
  });
  return [
    { kind: "table", widths: [62, 38], header: [wording.text("report.text"), wording.text("report.outcome")], rows },
  ];
}
