import { useCallback } from "react";
import type { AnyVariables, TypedDocumentNode } from "urql";
import { sendWithKey } from "../../api/send-with-key.js";
import { loadRefusals } from "../../messages/messages.js";
import { type Outcome, outcomeOf, type SuccessOf } from "./action.js";
import { useApp, useIsInSitting, useTimes } from "../app-context.js";
import { codeOf } from "../failure.js";

export type Send = <Data, Variables extends AnyVariables>(
  document: TypedDocumentNode<Data, Variables>,
  variables: Variables,
) => Promise<Outcome<SuccessOf<Data>>>;

/** Returns a function that sends mutations. Unlike `useAction`, it does not drop one while another is under way. */
export function useSend(): Send {
  const { urql } = useApp().api;
  const times = useTimes();
  const isInSitting = useIsInSitting();
  return useCallback<Send>(
    async (document, variables) => {
      const { data, error } = await sendWithKey(urql, document, variables, isInSitting);
      const code = codeOf(error);
      if (outcomeOf(data, code, times).kind === "refused") await loadRefusals();
      return outcomeOf(data, code, times);
    },
    [urql, times, isInSitting],
  );
}
