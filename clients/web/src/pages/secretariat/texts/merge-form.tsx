import { type FormEvent, useMemo, useState } from "react";
import { useLocation } from "wouter";
import { TextsMergeDocument } from "../../../api/generated/texts.js";
import type { Locale } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/action.js";
import { Dialog, useDialogs } from "../../../parts/dialog.js";
import { ItemChoice } from "../../../parts/item-choice.js";
import { LimitedInput } from "../../../parts/limited-field.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/use-draft.js";
import type { Conference } from "../parts/types.js";
import {
  type Choices,
  choicesOf,
  chosenFrom,
  type MergedParagraph,
  mergedParagraphs,
  paragraphsOf,
  type Source,
  toggle,
} from "./merge.js";
import { MAX_PARAGRAPHS, MergeResult } from "./merge-result.js";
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

/** The texts beside each other, and the new text that consists of the chosen paragraphs. */
export function MergeForm({ conference, sources, choices, onChoose, ...props }: MergeFormProps) {
  const { languages, language, onLanguage } = props;
  const all = useMemo(() => mergedParagraphs(sources, language), [sources, language]);
  const chosen = chosenFrom(all, choices);
  const isChosen = new Set(chosen);
  const setChosen = (next: readonly MergedParagraph[]): void => onChoose(choicesOf(all, next));
  const title = useDraft(`merge ${conference.id}`);
  const openDialog = useDialogs();
  const attributes = { lang: language.toLowerCase(), dir: directionOf(language) } as const;
  const ask = (event: FormEvent): void => {
    event.preventDefault();
    const input = {
      recommendationIds: sources.map(({ id }) => id),
      expectedVersions: sources.map(({ currentVersion }) => currentVersion.number),
      paragraphIds: chosen.map(({ id }) => id),
      title: title.text.trim(),
      locale: language,
    };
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
            {paragraphsOf(source, all).map((paragraph) => (
              <label key={paragraph.id} className="merge-paragraph" data-level={paragraph.level}>
                <input
                  type="checkbox"
                  checked={isChosen.has(paragraph)}
                  onChange={() => setChosen(toggle(all, chosen, paragraph))}
                />
                <span>
                  <span className="words" {...attributes}>
                    {paragraph.text}
                  </span>
                  {paragraph.sources.size > 1 && <Identical paragraph={paragraph} source={source} all={sources} />}
                </span>
              </label>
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
        <MergeResult chosen={chosen} language={language} onChange={setChosen} />
        <button
          type="submit"
          className="button is-main"
          disabled={chosen.length === 0 || chosen.length > MAX_PARAGRAPHS}
        >
          {t("merge.merge")}
        </button>
      </form>
    </>
  );
}

interface IdenticalProps {
  readonly paragraph: MergedParagraph;
  readonly source: Source;
  readonly all: readonly Source[];
}

/** Says which other texts have the same paragraph. It is printed once. */
function Identical({ paragraph, source, all }: IdenticalProps) {
  const others = all.filter(({ id }) => id !== source.id && paragraph.sources.has(id));
  const names = others.map((one) => titleIn(one, locale()));
  return <span className="small quiet merge-identical">{t("merge.identical", { texts: list(names) })}</span>;
}

interface MergeDialogProps {
  readonly conference: Conference;
  /** The items of the merged texts. If they differ, the user chooses one for the new text. */
  readonly items: readonly Source["agendaItem"][];
  readonly input: {
    readonly recommendationIds: string[];
    readonly expectedVersions: number[];
    readonly paragraphIds: string[];
    readonly title: string;
    readonly locale: Locale;
  };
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
