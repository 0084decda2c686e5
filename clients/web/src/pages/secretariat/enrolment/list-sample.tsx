import { useState } from "react";
import { SecretariatListSampleDocument } from "../../../api/generated/secretariat.js";
import { locale, t } from "../../../messages/messages.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { enumLabel, errorMessage } from "../../../parts/forms/action.js";
import { useApp, useTimes } from "../../../parts/app-context.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import type { DelegationNames } from "../parts/types.js";

/** Offers a workbook to fill in, in the language of the page and with delegations of this conference. */
export function ListSample({ conferenceId }: { readonly conferenceId: string }) {
  const { api } = useApp();
  const times = useTimes();
  const [problem, setProblem] = useState<string | null>(null);
  const download = async (): Promise<void> => {
    setProblem(null);
    const [{ data }, { default: writeExcelFile }] = await Promise.all([
      queryServer(api.urql, SecretariatListSampleDocument, { id: conferenceId, locale: locale() }),
      import("write-excel-file/browser"),
    ]);
    const rows = sampleRows(data!.conference!.delegations);
    const options = { columns: rows[0]!.map(() => ({ width: 28 })), rightToLeft: locale() === "AR" };
    await writeExcelFile(rows, options).toFile("delegates.xlsx");
  };
  const fail = (): void => setProblem(errorMessage("UNANSWERED", {}, times));
  return (
    <>
      <p>
        <button type="button" className="button" onClick={() => void download().catch(fail)}>
          {t("list.sample")}
        </button>
      </p>
      <Problem message={problem} />
    </>
  );
}

/** It names no head, because the delegations may have one, and not the Congo, whose name would be a question. */
function sampleRows(delegations: DelegationNames): string[][] {
  const [first, second = first] = delegations.filter(({ country }) => country?.code !== "CG");
  const people = [
    [first, "DELEGATE"],
    [first, "ADVISER"],
    [second, "ALTERNATE"],
  ] as const;
  return [
    [t("people.country"), t("people.name"), t("people.function"), t("list.email"), t("list.language")],
    ...people.map(([delegation, place], index) => [
      delegation ? nameOf(delegation) : "CG",
      t("list.sampleName", { number: index + 1 }),
      enumLabel("function", place),
      `person${index + 1}@example.org`,
      enumLabel("language", locale()),
    ]),
  ];
}
