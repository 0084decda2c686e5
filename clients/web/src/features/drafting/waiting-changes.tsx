import { proposalsAt } from "../amendments/proposals-at.js";
import { delegationNameIn, Multilingual } from "../hall/hall-languages.js";
import type { HallRoundTable } from "../hall/types.js";
import type { Outline } from "./outline.js";

interface WaitingChangesProps {
  readonly outline: Outline;
  readonly roundTable: HallRoundTable;
}

/** Tells the hall that changes to the paragraph in focus wait for their wording, so that it knows what the chair waits for. */
export function WaitingChanges({ outline: { text, focus }, roundTable }: WaitingChangesProps) {
  const waiting = focus ? proposalsAt(text, focus.id) : [];
  if (waiting.length === 0) return null;
  const [count, firstId] = [waiting.length, waiting[0]!.proposedBy.id];
  return (
    <p className="hall-state-note hall-waiting">
      <Multilingual
        text={({ t, language }) =>
          t("hall.waitingChanges", { count, name: delegationNameIn(language, roundTable, firstId) })
        }
      />
    </p>
  );
}
