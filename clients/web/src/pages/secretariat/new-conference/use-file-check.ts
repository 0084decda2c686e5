import { useRef, useState } from "react";
import { t } from "../../../messages/messages.js";
import type { Checked } from "./use-conference-import.js";
import { type ConferenceDraft, placeProblems, type Problem, type Step } from "./conference-draft.js";
import { isAt } from "./form-context.js";

/** What the server has said about the file of the form. `ask` sends a file to the server. */
export function useFileCheck(
  draft: ConferenceDraft,
  step: Step,
  file: string,
  ask: (file: string) => Promise<Checked>,
) {
  const latest = useRef(file);
  latest.current = file;
  /** Null if the form has changed since the last check. */
  const [checked, setChecked] = useState<Checked | null>(null);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const [isChecking, setChecking] = useState(false);
  /** Returns the problems; null if the form was changed meanwhile. */
  const check = async (): Promise<readonly Problem[] | null> => {
    setChecking(true);
    const result = await ask(file);
    setChecking(false);
    if (latest.current !== file) return null;
    // In the first step, the user has not seen the list yet. So that check does not count for the last step.
    const isFirst = step === "conference";
    const found = [...(isFirst ? [] : problemsOfList(draft)), ...problemsOf(result, draft)];
    setChecked(isFirst ? null : result);
    setProblems(found);
    return found;
  };
  /** Removes the problems of a field that was changed; without a path, all of them. */
  const forget = (path?: string): void => {
    setChecked(null);
    setProblems(path === undefined ? [] : problems.filter((one) => !isAt(one, path)));
  };
  return { checked, problems, isChecking, check, forget };
}

/** No pasted name may be left out without a decision. */
function problemsOfList({ pastedList = "", unclearNames = [], delegations }: ConferenceDraft): readonly Problem[] {
  const problem = (path: string, message: string): Problem[] => [{ step: "delegations", path, message }];
  if (pastedList.trim() !== "") return problem("/pastedList", t("paste.notAdded"));
  if (unclearNames.length > 0) return problem("/unclearNames", t("paste.questions"));
  return delegations.some(({ kind }) => kind === "MEMBER") ? [] : problem("/pastedList", t("paste.none"));
}

/** Returns what prevents the import, at the fields that cause it. */
function problemsOf(result: Checked, draft: ConferenceDraft): readonly Problem[] {
  if (result.kind === "invalid") return placeProblems(draft, result.problems);
  if (result.kind === "unchecked" || !result.preview.editionExists) return [];
  const { seriesCode: series, number } = result.preview;
  return [{ step: "conference", path: "/conference/number", message: t("file.exists", { series, number }) }];
}
