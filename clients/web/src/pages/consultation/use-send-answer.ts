import { useRef, useState, useSyncExternalStore } from "react";
import { DelegateSaveAnswerPartDocument, DelegateSubmitAnswerDocument } from "../../api/generated/consultation.js";
import { t } from "../../messages/messages.js";
import type { Outcome } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { useSend } from "../../parts/forms/use-send.js";
import type { Consultation } from "../../features/consultation/types.js";
import { choicesIn, draftName, partOf, toDraft } from "./answer-drafts.js";

export interface AnswerSender {
  /** Saves all that the user has changed, and then submits the answer if asked to. Returns whether all of it was done. */
  readonly send: (isSubmitted: boolean) => Promise<boolean>;
  readonly hasChanges: boolean;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Sends the user's drafts. Each ends only when the server has it, so nothing is lost, and sending again does the rest. */
export function useSendAnswer(consultation: Consultation, reload: () => void): AnswerSender {
  const { id: consultationId, questions } = consultation;
  const { drafts } = useApp().session;
  useSyncExternalStore(drafts.subscribe, drafts.names);
  const mutate = useSend();
  const busy = useRef(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);

  /** Returns what went wrong; null if nothing did. */
  const saveAndSubmit = async (isSubmitted: boolean): Promise<string | null> => {
    let answer = consultation.myAnswer;
    const seen = questions.map((question) => toDraft(partOf(answer, question)));
    for (const [index, question] of questions.entries()) {
      const name = draftName(consultationId, question);
      const draft = drafts.get(name);
      if (!draft) continue;
      const value = question.kind === "TEXT" ? { text: draft.text } : { choices: choicesIn(draft.text) };
      // The version is the one on the screen, and not that of a later response.
      const expectedVersion = partOf(consultation.myAnswer, question)?.version ?? 0;
      const input = { consultationId, questionNumber: question.number, expectedVersion, ...value };
      const outcome = await mutate(DelegateSaveAnswerPartDocument, { input });
      if (outcome.kind !== "done") return problemOf(outcome);
      drafts.remove(name, draft.key);
      answer = outcome.success.consultation.myAnswer;
      seen[index] = toDraft(partOf(answer, question));
    }
    if (!isSubmitted) return null;
    // A response has the newest version, which also covers what a colleague has just written under another question.
    if (questions.some((question, index) => toDraft(partOf(answer, question)) !== seen[index]))
      return t("consultation.lookAgain");
    const input = { consultationId, expectedVersion: answer?.version ?? 0 };
    const outcome = await mutate(DelegateSubmitAnswerDocument, { input });
    return outcome.kind === "done" ? null : problemOf(outcome);
  };

  const send = async (isSubmitted: boolean): Promise<boolean> => {
    if (busy.current) return false;
    busy.current = true;
    setBusy(true);
    setProblem(null);
    try {
      const found = await saveAndSubmit(isSubmitted);
      setProblem(found);
      if (found !== null) reload();
      return found === null;
    } finally {
      busy.current = false;
      setBusy(false);
    }
  };
  const hasChanges = questions.some((question) => drafts.get(draftName(consultationId, question)));
  return { send, hasChanges, isBusy, problem };
}

function problemOf(outcome: Exclude<Outcome<unknown>, { kind: "done" }>): string {
  if (outcome.kind === "unanswered") return t("page.sendAgain");
  const { code } = outcome.details as { readonly code: string };
  return code === "STALE_VERSION" ? t("consultation.lookAgain") : outcome.message;
}
