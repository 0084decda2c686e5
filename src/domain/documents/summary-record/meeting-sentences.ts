import type { Context } from "../../../platform/graphql/context.js";
import { sittingsOf } from "../../programme/programme.loaders.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import type { Wording } from "../wording.js";
import { historyOf } from "./history.loaders.js";
import { type StateChange, stateChangesIn } from "./history.rules.js";
import { bodyName } from "./sentence-parts.js";
import type { SummarySentence } from "./summary-record.types.js";

/**
 * Says when a round table met. All times have one number, so that a break does not change the numbers that people cite.
 * Without an opening, as in an imported past conference, only the programme is known.
 */
export async function meetingSentences(
  context: Context,
  wording: Wording,
  roundTable: RoundTable,
): Promise<SummarySentence[]> {
  const changes = stateChangesIn(await context.load(historyOf, roundTable.id));
  const wasOpened = changes.some(({ kind }) => kind === "ROUND_TABLE_OPENED");
  const scheduled = (wasOpened ? [] : await context.load(sittingsOf, roundTable.id)).flatMap((source) =>
    source.startsAt && !source.isCancelled
      ? { source, text: wording.text("record.sitting", { at: wording.time(source.startsAt) }) }
      : [],
  );
  if (changes.length === 0) return scheduled;
  const body = await bodyName(context, wording, roundTable);
  const days = [...Map.groupBy(changes, ({ at }) => wording.day(at)).values()];
  return [...scheduled, { source: roundTable, text: days.map((day) => daySentence(wording, body, day)).join(" ") }];
}

function daySentence(wording: Wording, body: string, changes: readonly StateChange[]): string {
  const steps = changes.map(({ kind, at }, index) =>
    wording.text(`meeting.${kind}`, { when: wording.when(at, changes[index - 1]?.at) }),
  );
  return wording.text("meeting.day", { body, steps: wording.conjunction(steps) });
}
