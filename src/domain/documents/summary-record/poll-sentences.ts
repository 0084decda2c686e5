import type { Context } from "../../../platform/graphql/context.js";
import { type Poll, PollKind, PollState } from "../../presentations/poll.entity.js";
import { pollsOf, presentationOfItem } from "../../presentations/presentation.loaders.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import type { Wording } from "../wording.js";
import type { SummarySentence } from "./summary-record.types.js";

/** Returns a sentence for each poll of a presentation that has ended. Only results that the room was shown are in it. */
export async function pollSentences(context: Context, wording: Wording, item: AgendaItem): Promise<SummarySentence[]> {
  const presentation = await context.load(presentationOfItem, item.id);
  const polls = presentation ? await context.load(pollsOf, presentation.id) : [];
  return polls.flatMap((source) => {
    const { question, answerCount, state } = source;
    if (answerCount === null) return [];
    const results = state === PollState.SHOWN ? resultsOf(source, wording) : [wording.text("record.pollNotShown")];
    return { source, text: [wording.text("record.poll", { question, answerCount }), ...results].join(" ") };
  });
}

function resultsOf({ kind, options, results }: Poll, wording: Wording): string[] {
  const ends: Record<string, string | undefined> = kind === PollKind.SCALE ? { 1: options[0], 5: options[1] } : {};
  return results!.map(({ label, count }, index) => {
    const meaning = ends[index + 1];
    if (kind !== PollKind.SCALE) return wording.text("record.option", { name: label, count });
    return wording.text(meaning ? "record.scaleEnd" : "record.scaleStep", { label, meaning: meaning ?? "", count });
  });
}
