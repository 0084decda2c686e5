import { type FormEvent, useMemo, useState } from "react";
import { useLocation } from "wouter";
import { TextsMergeDocument } from "../../../api/generated/twins.js";
import type { Locale } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Dialog, useDialogs } from "../../../parts/forms/dialog.js";
import { ItemChoice } from "../../../parts/round-table/item-choice.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import type { Conference } from "../parts/types.js";
import {
  type Choices,
  inputOf,
  type MergePlan,
  planMerge,
  type PlannedInput,
  toggleAlternative,
} from "../../../features/twins/merge-plan.js";
import {
  isIn,
  MAX_PARAGRAPHS,
  type MergedParagraph,
  paragraphsOf,
  type Source,
} from "../../../features/twins/merge.js";
import { MergeResult } from "./merge-result.js";
import { directionOf, titleIn } from "./translation.js";
import { useFormattedPaste } from "../../../features/pasting/use-formatted-paste.js";

interface MergeFormProps {
  readonly conference: Conference;
  readonly sources: readonly Source[];
  readonly choices: Choices;
  readonly onChoose: (choices: Choices) => void;
  /** The languages that the new text can have, and the chosen one. */
  readonly languages: readonly Locale[];
  readonly language: Locale;
  readonly onLanguage: (language: Locale) => void;
}

/** The texts beside each other, and the new text that they make. */
export function MergeForm({ conference, sources, choices, onChoose, ...props }: MergeFormProps) {
  const { languages, language, onLanguage } = props;
  const plan = useMemo(() => planMerge(sources, language, choices), [sources, language, choices]);
  const setOrder = (next: readonly MergedParagraph[]): void =>
    onChoose({ ...choices, order: next.map(({ id }) => id) });
  const title = useDraft(`merge ${conference.id}`);
  const openDialog = useDialogs();
  const attributes = { lang: language.toLowerCase(), dir: directionOf(language) } as const;
  const ask = (event: FormEvent): void => {
    event.preventDefault();
    const input = { ...inputOf(plan), title: title.text.trim() };
    const items = [...new Map(sources.map(({ agendaItem }) => [agendaItem.id, agendaItem])).values()];
    openDialog((close) => (
      <MergeDialog conference={conference} items={items} input={input} onMerged={title.remove} onClose={close} />
    ));
  };
  const paste = useFormattedPaste(title.text, title.write);
  return (
    <>
      {languages.length > 1 && (
        <label className="merge-language">
          {t("merge.language")}
          <select value={language} onChange={({ target }) => onLanguage(target.value as Locale)}>
            {languages.map((one) => (
              <option key={one} value={one}>
                {enumLabel("language", one)}
              </option>
            ))}
          </select>
        </label>
      )}
      <div className="merge-columns" role="group" aria-label={t("merge.paragraphs")} tabIndex={0}>
        {sources.map((source) => (
          <section key={source.id} className="sheet" aria-labelledby={`merge-${source.id}`}>
            <h2 id={`merge-${source.id}`} {...attributes}>
              {titleIn(source, language)}
            </h2>
            {paragraphsOf(source, plan.all).map((paragraph) => (
              <div key={paragraph.id} className="merge-paragraph" data-level={paragraph.level}>
                <p className="words" {...attributes}>
                  {paragraph.text}
                </p>
                <Fate
                  paragraph={paragraph}
                  source={source}
                  plan={plan}
                  onToggle={() => onChoose(toggleAlternative(choices, paragraph))}
                />
              </div>
            ))}
          </section>
        ))}
      </div>
      <form className="sheet merge-result" onSubmit={ask}>
        <h2>{t("merge.result")}</h2>
        <label>
          {t("translate.title")}
          <LimitedInput
            name={title.name}
            required
            limit={300}
            autoComplete="off"
            {...attributes}

            {...paste.props}
          />
        </label>
        {paste.note}
        <MergeResult chosen={plan.kept} language={language} onChange={setOrder} />
        <button type="submit" className="button is-main" disabled={plan.kept.length > MAX_PARAGRAPHS}>
          {t("merge.merge")}
        </button>
      </form>
    </>
  );
}

interface FateProps {
  readonly paragraph: MergedParagraph;
  readonly source: Source;
  readonly plan: MergePlan;
  readonly onToggle: () => void;
}

/** Says which other texts have the same paragraph, which is printed once, and what becomes of a similar one. */
function Fate({ paragraph, source, plan, onToggle }: FateProps) {
  const others = plan.sources.filter((other) => other !== source && isIn(other, paragraph));
  const names = others.map((other) => titleIn(other, locale()));
  const match = plan.matches.get(paragraph);
  const counterpart = match && plan.sources.find((other) => isIn(other, match.counterpart))!;
  return (
    <>
      {names.length > 0 && <p className="small quiet">{t("merge.identical", { texts: list(names) })}</p>}
      {counterpart && (
        <p className="small quiet">
          {t(match.use === "ALTERNATIVE" ? "merge.alternative" : "merge.similar", {
            title: titleIn(counterpart, locale()),
          })}
        </p>
      )}
      {match && match.use !== "MUST" && (
        <label className="radio small">
          <input type="checkbox" checked={match.use === "CHOSEN"} onChange={onToggle} />
          {t("merge.keepBoth")}
        </label>
      )}
    </>
  );
}

interface MergeDialogProps {
  readonly conference: Conference;
  /** The items of the merged texts. If they differ, the user chooses one for the new text. */
  readonly items: readonly Source["agendaItem"][];
  readonly input: PlannedInput & { readonly title: string };
  readonly onMerged: () => void;
  readonly onClose: () => void;
}

function MergeDialog({ conference, items, input, onMerged, onClose }: MergeDialogProps) {
  const merge = useAction(TextsMergeDocument);
  const [itemId, setItemId] = useState(items.length === 1 ? items[0]!.id : null);
  const [, navigate] = useLocation();
  const run = async (): Promise<void> => {
    const outcome = await merge.run({ input: { ...input, agendaItemId: itemId!, idempotencyKey: merge.key() } });
    if (outcome?.kind !== "done") return;
    onMerged();
    onClose();
    navigate(`/conference/${conference.id}/texts`);
  };
  return (
    <Dialog
      title={t("merge.question", { count: input.recommendationIds.length })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          <button
            type="button"
            className="button is-main"
            disabled={merge.isBusy || !itemId}
            onClick={() => void run()}
          >
            {t("merge.confirm")}
          </button>
        </>
      }
    >
      {items.length > 1 && <ItemChoice items={items} chosen={itemId} onChoose={setItemId} />}
      <p>{t("merge.questionWords")}</p>
      <Problem message={merge.problem} />
    </Dialog>
  );
}
