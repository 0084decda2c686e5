import { useState } from "react";
import { useLocation } from "wouter";
import { StartPageStartDocument } from "../../api/generated/joining.js";
import { ReadCountryListDocument } from "../../api/generated/set-up.js";
import type { DecisionMethod, Locale, ReadCountryListQuery } from "../../api/generated/types.js";
import { queryServer } from "../../live/repeated-queries.js";
import { deviceTimeZone, list } from "../../messages/formats.js";
import { locale, LOCALES, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { detectLanguage } from "../../../../../common/detect-language.js";
import { causeOf, codeOf } from "../../parts/failure.js";
import { useDraft } from "../../parts/forms/use-draft.js";

interface Choices {
  readonly workingLanguages: readonly Locale[];
  readonly hasList: boolean;
  readonly decisionMethod: DecisionMethod;
}

/** The values of the form, which outlive a reload and a change of language, and the function that sends them. */
export function useStart(lastChairName: string) {
  const { session, api } = useApp();
  const [, navigate] = useLocation();
  const [title, agenda, countries] = [useDraft("start title"), useDraft("start agenda"), useDraft("start countries")];
  const chairName = useDraft("start chair", lastChairName);
  const stored = useDraft("start choices");
  const choices: Choices = {
    workingLanguages: LOCALES,
    hasList: false,
    decisionMethod: "CONSENSUS",
    ...(JSON.parse(stored.text || "{}") as Partial<Choices>),
  };
  const action = useAction(StartPageStartDocument);
  const [problem, setProblem] = useState<string | null>(null);
  const start = async (): Promise<void> => {
    setProblem(null);
    const { workingLanguages, hasList, decisionMethod } = choices;
    if (workingLanguages.length === 0) return setProblem(t("start.noLanguage"));
    let countryCodes: string[] | null = null;
    if (hasList) {
      const { data, error } = await queryServer(api.urql, ReadCountryListDocument, { text: countries.text });
      if (!data?.readCountryList)
        return setProblem(codeOf(error) === "BAD_USER_INPUT" ? t("start.listTooLong") : causeOf(error));
      const reading = readingOf(data.readCountryList);
      if (!reading.isClear) return setProblem(reading.message);
      countryCodes = reading.codes;
    }
    const timeZone = deviceTimeZone();
    const outcome = await action.run({
      input: {
        title: title.text,
        agenda: itemsOf(agenda.text),
        titleLocale: detectLanguage(agenda.text.trim() || title.text, locale()),
        workingLanguages: [...workingLanguages],
        countryCodes,
        decisionMethod,
        timeZone: !timeZone || timeZone === "Etc/Unknown" ? "UTC" : timeZone,
        chairName: chairName.text.trim() || t("start.chair"),
        starterSecret: session.ensureStarterSecret(),
        idempotencyKey: action.key(),
      },
    });
    if (outcome?.kind !== "done") return;
    for (const draft of [title, agenda, countries, chairName, stored]) draft.remove();
    await session.switchWith({ ...outcome.success, newAccessCodes: [] });
    navigate(`/table/${outcome.success.roundTable.id}`, { replace: true });
  };
  const choose = (changed: Partial<Choices>): void => stored.write(JSON.stringify({ ...choices, ...changed }));
  return {
    title,
    agenda,
    countries,
    chairName,
    choices,
    choose,
    start,
    isBusy: action.isBusy,
    problem: problem ?? action.problem,
  };
}

/** The agenda numbers its items itself, so a pasted one loses its numbers and bullets. */
export const itemsOf = (text: string): string[] =>
  text
    .split(/[\n\r\v\f\u2028\u2029]/)
    .map((line) =>
      line
        .replace(/^\s*(?:\(?\p{Nd}{1,3}[.)]|[-–•*·\p{Co}])\s+/u, "")
        .replaceAll(/\s+/g, " ")
        .trim(),
    )
    .filter((line) => /[\p{L}\p{N}]/u.test(line));

/** Returns the countries of a list that the server has read, and a sentence about them. */
export function readingOf(names: NonNullable<ReadCountryListQuery["readCountryList"]>) {
  const codes = [...new Set(names.flatMap(({ isClear, countryCodes }) => (isClear ? countryCodes : [])))];
  const unclear = names.filter(({ isClear }) => !isClear).map(({ text }) => text);
  const message =
    unclear.length > 0
      ? t("start.unclear", { names: list(unclear.slice(0, 10)) })
      : codes.length === 0
        ? t("start.noCountry")
        : t("start.recognised", { count: codes.length });
  return { codes, isClear: unclear.length === 0 && codes.length > 0, message };
}
