import { useCallback } from "react";
import type { FailedCheckFragment } from "../../../api/generated/types.js";
import { language } from "../../../messages/messages.js";
import { type Send, useSend } from "../../../parts/forms/use-send.js";

/** Like `useSend()`, for mutations that select `FailedCheck`: a refusal has the server's sentence in the language of the page. */
export function useSendValues(): Send {
  const send = useSend();
  return useCallback<Send>(
    async (document, variables) => {
      const outcome = await send(document, variables);
      if (outcome.kind !== "refused") return outcome;
      const { localizedMessage } = outcome.details as Partial<FailedCheckFragment>;
      return localizedMessage ? { ...outcome, message: localizedMessage[language()] } : outcome;
    },
    [send],
  );
}
