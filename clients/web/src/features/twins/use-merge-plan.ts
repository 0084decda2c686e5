import { useMemo } from "react";
import { TextsToMergeDocument } from "../../api/generated/twins.js";
import type { Locale } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { changesText } from "../chair/text-query.js";
import { planMerge, toggleAlternative } from "./merge-plan.js";
import { commonLanguages, type MergedParagraph, type Source } from "./merge.js";
import { CHANGES_WORDS, type Pair } from "./use-twins.js";

/** Returns two texts with the plan for their merge. What the chair changes in it is a draft, which screen and button share. */
export function useMergePlan(pair: Pair) {
  const { data, error, refetch } = useRoundTableQuery(
    TextsToMergeDocument,
    { ids: [...pair], locale: locale() },
    { changedBy: (event) => CHANGES_WORDS(event) || pair.some((id) => changesText(id)(event)) },
  );
  const beside = useDraft(`kept beside ${pair.join()}`);
  const { sources, plan, choices } = useMemo(() => {
    const found = data?.nodes.filter((node): node is Source => node?.__typename === "Recommendation") ?? [];
    const [language] = commonLanguages(found);
    const chosen = { order: [], keptBeside: beside.text.split(" ").filter(Boolean) };
    return {
      sources: found.length === 2 ? (found as [Source, Source]) : undefined,
      plan: language && planMerge(found, language, chosen),
      choices: chosen,
    };
  }, [data, beside.text]);
  const title = useDraft(`merged title ${pair.join()}`, sources && plan ? titleIn(sources[0], plan.locale) : "");
  return {
    /** Undefined while they load. */
    sources,
    /** Undefined also if they have no original or checked language in common. */
    plan,
    title,
    failure: { error, retry: refetch },
    toggle: (paragraph: MergedParagraph): void =>
      beside.write(toggleAlternative(choices, paragraph).keptBeside.join(" ")),
    forget: (): void => [title, beside].forEach((draft) => draft.remove()),
  };
}

export const titleIn = ({ currentVersion }: Source, language: Locale): string =>
  currentVersion.languages.find((one) => one.locale === language)?.title ?? currentVersion.title;
