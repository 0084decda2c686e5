import { use } from "react";
import { BoardShowInBreakoutDocument } from "../../../api/generated/breakout-board.js";
import { t } from "../../../messages/messages.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { useReportChange } from "../../chair/undo.js";
import { BoardContext } from "./board-context.js";
import type { Shown } from "../state/breakout-state.js";

export interface Showing {
  /** Null ends it. */
  readonly show: (shown: Shown | null) => Promise<void>;
  /** Returns the entry for the menu of an idea or a topic, which shows it or stops showing it. */
  readonly choiceFor: (one: Shown) => { readonly label: string; readonly run: () => Promise<void> };
}

/** Puts an idea or a topic on all screens, at once and with Undo. */
export function useShowing(): Showing {
  const { id: breakoutId = "", shown: before = null } = use(BoardContext)?.breakout ?? {};
  const send = useSend();
  const report = useReportChange();
  const put = (shown: Shown | null) => {
    const idOf = (kind: Shown["kind"]): string | null => (shown?.kind === kind ? shown.id : null);
    return send(BoardShowInBreakoutDocument, { input: { breakoutId, ideaId: idOf("IDEA"), topicId: idOf("TOPIC") } });
  };
  const show: Showing["show"] = async (shown) => {
    const outcome = await put(shown);
    if (outcome.kind !== "done") return report(outcome.message, null);
    report(t(shown ? `board.shown.${shown.kind}` : "board.shown.ended"), () => put(before));
  };
  const choiceFor: Showing["choiceFor"] = (one) =>
    one.id === before?.id
      ? { label: t("board.shown.stop"), run: () => show(null) }
      : { label: t("board.shown.start"), run: () => show(one) };
  return { show, choiceFor };
}
