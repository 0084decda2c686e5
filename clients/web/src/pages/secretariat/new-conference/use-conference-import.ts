import { useState } from "react";
import {
  SecretariatImportConferenceDocument,
  SecretariatPreviewConferenceImportDocument,
} from "../../../api/generated/secretariat.js";
import type {
  SecretariatImportConferenceMutation,
  SecretariatPreviewConferenceImportMutation,
} from "../../../api/generated/types.js";
import { language } from "../../../messages/messages.js";
import { errorMessage, type SuccessOf, useAction } from "../../../parts/forms/action.js";
import { useApp, useTimes } from "../../../parts/app-context.js";
import { codeOf } from "../../../parts/failure.js";

type Result = SecretariatPreviewConferenceImportMutation["importConference"];
export type Preview = NonNullable<Extract<Result, { __typename: "ImportConferenceSuccess" }>["preview"]> & {
  readonly asPracticeCopy: boolean;
};

export interface FileProblem {
  readonly path: string;
  /** In the language of the page. */
  readonly message: string;
}

export type Warning = Preview["warningDetails"][number];
type Success = SuccessOf<SecretariatImportConferenceMutation>;

export interface ImportedConference {
  readonly conference: NonNullable<Success["conference"]>;
  /** The code of the secretariat; empty if the first response was lost. */
  readonly access: Success["access"];
  readonly warnings: readonly Warning[];
}

/** What the server says about a conference file. */
export type Checked =
  | { readonly kind: "valid"; readonly preview: Preview }
  | { readonly kind: "invalid"; readonly problems: readonly FileProblem[] }
  | { readonly kind: "unchecked"; readonly message: string };

/** Checks and imports conference files. */
export function useConferenceImport() {
  const { api } = useApp();
  const times = useTimes();
  const action = useAction(SecretariatImportConferenceDocument);
  const [imported, setImported] = useState<ImportedConference | null>(null);
  /** Tries the import of a file. Nothing is imported. */
  const check = async (file: string, asPracticeCopy = false): Promise<Checked> => {
    action.reset();
    const { data, error } = await api.urql
      .mutation(SecretariatPreviewConferenceImportDocument, { file, asPracticeCopy })
      .toPromise();
    const result = data?.importConference;
    if (!result) return { kind: "unchecked", message: errorMessage(codeOf(error) ?? "UNANSWERED", {}, times) };
    if (result.__typename === "ImportConferenceSuccess")
      return { kind: "valid", preview: { ...result.preview!, asPracticeCopy } };
    if (result.__typename === "ConferenceFileRejected")
      return {
        kind: "invalid",
        problems: result.problems.map(({ path, localizedMessage }) => ({
          path,
          message: localizedMessage[language()],
        })),
      };
    return { kind: "unchecked", message: errorMessage(result.code, {}, times, result.message) };
  };
  /** Imports a file. Returns whether it was imported. */
  const importFile = async (file: string, preview: Preview, idempotencyKey = action.key()): Promise<boolean> => {
    const outcome = await action.run({ input: { file, asPracticeCopy: preview.asPracticeCopy, idempotencyKey } });
    if (outcome?.kind !== "done") return false;
    const { access, conference } = outcome.success;
    setImported({ conference: conference!, access, warnings: preview.warningDetails });
    return true;
  };
  return { check, importFile, isBusy: action.isBusy, problem: action.problem, imported };
}
