import { useState } from "react";
import { useLocation } from "wouter";
import { ContinueAsSecretariatDocument } from "../../api/generated/set-up.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../forms/action.js";
import { useApp } from "../app-context.js";

interface ContinueAsSecretariat {
  /** Opens a page of the secretariat, such as `list`, or with null the home page. The sign-in of the administrator ends. */
  readonly run: (page?: string | null) => Promise<void>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Lets the administrator who created a conference go on as its secretariat, without typing a code. */
export function useContinueAsSecretariat(conferenceId: string, { isRemembered = false } = {}): ContinueAsSecretariat {
  const { session } = useApp();
  const [, navigate] = useLocation();
  const action = useAction(ContinueAsSecretariatDocument);
  const [state, setState] = useState<"idle" | "signingIn" | "failed">("idle");
  const run = async (page: string | null = "overview"): Promise<void> => {
    const starterSecret = isRemembered ? session.ensureStarterSecret() : null;
    const outcome = await action.run({ input: { conferenceId, starterSecret } });
    if (outcome?.kind !== "done") return;
    setState("signingIn");
    const result = await session.switchTo(outcome.success.accessCode).catch(() => null);
    if (result === "SIGNED_IN") navigate(page === null ? "/" : `/conference/${conferenceId}/${page}`);
    else setState("failed");
  };
  return {
    run,
    isBusy: action.isBusy || state === "signingIn",
    problem: action.problem ?? (state === "failed" ? t("created.notSignedIn") : null),
  };
}
