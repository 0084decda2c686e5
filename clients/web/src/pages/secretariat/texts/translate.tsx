import { useState } from "react";
import { Link } from "wouter";
import { TextsPlaceDocument, TextsTranslationDocument } from "../../../api/generated/texts.js";
import { textIdOf } from "../../../live/event-subjects.js";
import type { Locale } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { causeOf } from "../../../parts/failure.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import type { Conference } from "../parts/types.js";
import { AfterAdoption } from "./after-adoption.js";
import { AmendmentTranslations } from "./amendment-translations.js";
import { changesTexts, FollowedRoundTable, type RoundTable } from "./followed-round-table.js";
import { ReplaceDialog } from "./replace-dialog.js";
import { FileButton } from "./file-dialog.js";
import { Rows } from "./translation-rows.js";
import { isVotable } from "./text-state.js";
import { labelOf } from "./translation-row.js";
import {
  directionOf,
  lostTexts,
  readTyped,
  rightsOf,
  type Row,
  rowsOf,
  type Text,
  TITLE,
  titleIn,
  type Typed,
  type TypedTranslation,
} from "./translation.js";
import { TranslationFromFile } from "./translation-from-file.js";
import { StaffCorrigenda } from "../../../features/corrigenda/staff-corrigenda.js";

interface TranslateProps {
  readonly conference: Conference;
  readonly textId: string;
  /** The language of the translation. */
  readonly to: Locale;
}

/** Translates a text paragraph by paragraph, beside the original. */
export function Translate({ textId, ...props }: TranslateProps) {
  const [{ data, fetching, error }] = useQuery({ query: TextsPlaceDocument, variables: { id: textId } });
  const roundTableId = data?.recommendation?.agendaItem.roundTable.id;
  if (!roundTableId)
    return <p role="status">{fetching ? t("page.loading") : error ? causeOf(error) : t("refusal.NOT_FOUND")}</p>;
  return (
    <FollowedRoundTable id={roundTableId}>
      {(roundTable) => <LoadedText {...props} textId={textId} roundTable={roundTable} />}
    </FollowedRoundTable>
  );
}

function LoadedText({ textId, ...props }: TranslateProps & { readonly roundTable: RoundTable }) {
  const { data, error, refetch } = useRoundTableQuery(
    TextsTranslationDocument,
    { id: textId },
    { changedBy: (event) => changesTexts(event) && textIdOf(event) === textId },
  );
  const text = data?.recommendation;
  return text ? <Translation {...props} text={text} /> : <Loading error={error} retry={refetch} />;
}

interface TranslationProps {
  readonly conference: Conference;
  readonly roundTable: RoundTable;
  readonly text: Text;
  readonly to: Locale;
}

function Translation({ conference, roundTable, text, to }: TranslationProps) {
  const times = useTimes();
  const openDialog = useDialogs();
  const { originalLocale, languages } = text.currentVersion;
  const [from, setFrom] = useState<Locale>(originalLocale);
  const { name, typed, write, fill, fillCount, remove } = useTypedTranslation(text.id, to);
  const { conformity, marks = [] } = languages.find((one) => one.locale === to) ?? {};
  const { canFile, isFinal, needsTitle, isFixed } = rightsOf(text, to);
  const isEditable = (key: string): boolean => canFile && (!isFinal || (needsTitle && key === TITLE));
  const rows = rowsOf(text, from, to, typed, isEditable);
  const changed = rows.filter(({ key, changes }) => changes && isEditable(key));
  const lost = lostTexts(rows, typed);
  const replace = (row: Row): void =>
    openDialog((close) => <ReplaceDialog text={text} to={to} row={row} onClose={close} />);
  const onReplace = canFile && isFinal && !isFixed && conformity === "CONFORMED" ? replace : null;
  const sheet = (
    <div className="sheet">
      <Languages text={text} from={from} to={to} rows={rows} onChoose={setFrom} />
      <Rows
        key={fillCount}
        rows={rows}
        from={from}
        original={originalLocale}
        to={to}
        isEditable={isEditable}
        write={write}
        onReplace={onReplace}
      >
        <FileButton text={text} to={to} rows={rows} isFinal={isFinal} onFiled={remove} />
      </Rows>
    </div>
  );
  return (
    <>
      <div className="translation-head">
        <div>
          <p className="small quiet">
            <bdi>{roundTable.title}</bdi>
            {roundTable.startsAt && <> · {times.moment(roundTable.startsAt)}</>}
          </p>
          <h1 dir="auto">{titleIn(text, locale())}</h1>
        </div>
        {Object.keys(typed).some(isEditable) && <p className="quiet">{t("translate.notFiled")}</p>}
      </div>
      {changed.length > 0 && (
        <p className="notice is-warning" role="status">
          {t("translate.changed", { paragraphs: list(changed.map(labelOf)) })}
        </p>
      )}
      {onReplace && <p className="quiet">{t("translate.howToCorrect")}</p>}
      <AfterAdoption text={text} to={to} />
      <StaffCorrigenda textId={text.id} conferenceId={conference.id} language={to} />
      {canFile && !isFinal ? (
        <TranslationFromFile name={name} rows={rows} from={from} to={to} onFill={fill}>
          {sheet}
        </TranslationFromFile>
      ) : (
        sheet
      )}
      {isVotable(text) && conformity && conformity !== "ORIGINAL" && (
        <AmendmentTranslations textId={text.id} to={to} rows={rows} />
      )}
      {lost.length > 0 && <LostTexts texts={lost} to={to} />}
      {isFinal && !needsTitle && !marks.includes("OUTDATED") && (
        <Finished conference={conference} text={text} to={to} />
      )}
    </>
  );
}

interface LanguagesProps extends Pick<TranslationProps, "text" | "to"> {
  readonly from: Locale;
  readonly rows: readonly Row[];
  readonly onChoose: (from: Locale) => void;
}

function Languages({ text, from, to, rows, onChoose }: LanguagesProps) {
  const { languages } = text.currentVersion;
  const paragraphs = rows.filter(({ key }) => key !== TITLE);
  return (
    <div className="both translation-languages">
      <label>
        {t("translate.from")}
        <select value={from} onChange={({ target }) => onChoose(target.value as Locale)}>
          {languages
            .filter((one) => one.conformity !== null && one.locale !== to)
            .map((one) => (
              <option key={one.locale} value={one.locale}>
                {t("translate.language", {
                  language: enumLabel("language", one.locale),
                  state: enumLabel("conformity", one.conformity!),
                })}
              </option>
            ))}
        </select>
      </label>
      <strong>
        {t("translate.progress", {
          language: enumLabel("language", to),
          done: paragraphs.filter(({ isDone }) => isDone).length,
          total: paragraphs.length,
        })}
      </strong>
    </div>
  );
}

/** What the user has typed for a text in one language. It stays until it was filed. */
function useTypedTranslation(textId: string, to: Locale) {
  const draft = useDraft(`translated text ${to} ${textId}`);
  const typed = readTyped(draft.text);
  const write = (key: string, one: Typed): void => draft.write(JSON.stringify({ ...typed, [key]: one }));
  const file = useDraft(`file of ${draft.name}`);
  const [fillCount, setFillCount] = useState(0);
  const fill = (filled: TypedTranslation): void => {
    draft.write(JSON.stringify({ ...typed, ...filled }));
    setFillCount(fillCount + 1);
  };
  return {
    name: draft.name,
    typed,
    write,
    fill,
    fillCount,
    remove: () => [draft, file].forEach((one) => one.remove()),
  };
}

/** Keeps what was typed and can no longer be filed, because it may fit elsewhere. */
function LostTexts({ texts, to }: { readonly texts: readonly string[]; readonly to: Locale }) {
  return (
    <section className="notice is-warning">
      <p>{t("translate.lost")}</p>
      {texts.map((text) => (
        <p key={text} lang={to.toLowerCase()} dir={directionOf(to)}>
          {text}
        </p>
      ))}
    </section>
  );
}

/** Says that the translation is final and leads to the next language, or back to the texts. */
function Finished({ conference, text, to }: Pick<TranslationProps, "conference" | "text" | "to">) {
  const { languages, originalLocale } = text.currentVersion;
  const next = languages.find((one) => one.conformity === null || one.conformity === "DRAFT" || one.title === null);
  const page = `/conference/${conference.id}/texts`;
  return (
    <div className="translation-end">
      {to !== originalLocale && <p role="status">{t("translate.final")}</p>}
      {next && (isVotable(text) || text.takesLateTranslations) ? (
        <Link className="button is-main" href={`${page}/${text.id}/${next.locale.toLowerCase()}`}>
          {t("texts.translate", { language: enumLabel("language", next.locale) })}
        </Link>
      ) : (
        <Link className="button is-main" href={page}>
          {t("texts.all")}
        </Link>
      )}
    </div>
  );
}
