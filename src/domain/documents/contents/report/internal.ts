import { type Block, optionalBlock } from "../../document.js";
import type { Wording } from "../../wording.js";
import { bySupport } from "../breakout-report.js";
import { paragraphBlock } from "../paragraph-block.rules.js";
import { translationLine, withTranslation } from "../translated-words.js";
import type { Idea, Internal, RegionWork, WordedText, Work } from "./internal-data.js";
import { factLine } from "./layout.rules.js";
import { isInMasthead, type Meeting } from "./meeting-data.js";
import { outcomeOf } from "./outcome.js";

/** Tells the reader, before anything else, why this file must not be passed on. */
export function confidentialBlocks({ own, regions }: Internal, wording: Wording): Block[] {
  const names = wording.list(regions.map(({ region }) => region.name));
  const hasIdeas = [own, ...regions].some(({ breakouts }) => breakouts.length > 0);
  return [
    ...optionalBlock("strong", regions.length > 0 && wording.text("report.confidential", { names })),
    { kind: "note", text: wording.text("report.internal") },
    ...optionalBlock("small", hasIdeas && wording.text("breakout.legend")),
  ];
}

/** The ideas of a round table, and the words of the texts that it did not pass on. */
export function internalBlocks(work: Work | RegionWork, meeting: Meeting, wording: Wording): Block[] {
  const regionName = "region" in work ? work.region.name : null;
  return [
    ...work.breakouts.flatMap(({ item: { title }, ideas }): Block[] => [
      {
        kind: "subheading",
        text: wording.text(isInMasthead(title, meeting) ? "report.ideas" : "report.ideasOn", {
          title,
          count: ideas.length,
        }),
      },
      ...ideaTables(ideas, regionName, wording),
    ]),
    ...work.texts.flatMap((text) => textBlocks(text, wording)),
  ];
}

/** A table for each topic, and one for the ideas that stand alone. Headers name the region, because later pages repeat them. */
function ideaTables(ideas: readonly Idea[], regionName: string | null, wording: Wording): Block[] {
  const byTopic = Map.groupBy(bySupport(ideas, wording), ({ topic }) => topic?.id);
  const isTopic = (group: readonly Idea[]): boolean =>
    group[0]!.topic !== null && (group.length > 1 || group[0]!.topic.ideaId === null);
  const topics = [...byTopic.values()].filter(isTopic);
  const alone = bySupport([...byTopic.values()].filter((group) => !isTopic(group)).flat(), wording);
  const table = (heading: string, group: readonly Idea[]): Block => ({
    kind: "table",
    widths: [72, 17, 11],
    header: [
      regionName ? `${wording.list([regionName])} · ${heading}` : heading,
      wording.text("breakout.kind"),
      wording.text("breakout.support"),
    ],
    rows: group.map((idea) => [
      withTranslation(idea.body, idea, wording),
      wording.text(`idea.${idea.kind}`),
      String(idea.supportCount),
    ]),
  });
  return [
    ...topics.map((group) => {
      const topic = group[0]!.topic!;
      const lines = [wording.text("breakout.topic", { title: topic.original }), translationLine(topic, wording)];
      return table(lines.filter(Boolean).join("\n"), group);
    }),
    ...(alone.length > 0
      ? [table(wording.text(topics.length > 0 ? "report.otherIdeas" : "breakout.idea"), alone)]
      : []),
  ];
}

function textBlocks(text: WordedText, wording: Wording): Block[] {
  const { symbol, state, title, untranslated, paragraphs, correctedText } = text;
  const original = correctedText ? correctedText.locale !== wording.locale && correctedText.locale : untranslated;
  const facts = [
    symbol,
    outcomeOf(text, wording),
    state === "ADOPTED" && wording.text("report.notForwarded"),
    original && wording.text(`report.original.${original}`),
  ];
  return [
    { kind: "subheading", text: wording.text("report.textTitle", { title: correctedText?.title ?? title }) },
    { kind: "small", text: factLine(facts, wording) },
    ...(correctedText?.paragraphs ?? paragraphs).map((paragraph) => paragraphBlock(paragraph)),
  ];
}
