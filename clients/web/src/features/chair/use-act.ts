import type { AnyVariables, TypedDocumentNode } from "urql";
import type { SuccessOf } from "../../parts/forms/action.js";
import { type Send, useSend } from "../../parts/forms/use-send.js";
import { useReportChange, useUndo } from "./undo.js";

/** Resolves to null if the mutation has failed. */
type Act = <Data, Variables extends AnyVariables>(
  document: TypedDocumentNode<Data, Variables>,
  variables: Variables,
) => Promise<SuccessOf<Data> | null>;

interface Acting {
  /** Sends a mutation. The status line names a refusal, because a menu is closed by then. */
  readonly act: Act;
  /** For an Undo, which reports its own refusal. */
  readonly send: Send;
  readonly report: ReturnType<typeof useReportChange>;
}

/** What an action needs that happens at once. */
export function useAct(): Acting {
  const send = useSend();
  const status = useUndo();
  const act: Act = async (document, variables) => {
    const outcome = await send(document, variables);
    if (outcome.kind === "done") return outcome.success;
    status.report({ text: outcome.message, undo: null, isRefusal: true });
    return null;
  };
  return { act, send, report: useReportChange() };
}
