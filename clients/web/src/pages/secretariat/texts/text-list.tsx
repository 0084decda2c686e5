import { Link } from "wouter";
import { SecretariatRoundTablesDocument } from "../../../api/generated/secretariat.js";
import { TextsOfRoundTableDocument } from "../../../api/generated/texts.js";
import type { Locale } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { ForwardDialog } from "../../../parts/round-table/forward-dialog.js";
import { Icon } from "../../../parts/icon.js";
import { Loading, LoadingContent } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import type { Conference } from "../parts/types.js";
import { Empty } from "../../../parts/empty.js";
import { changesTexts, FollowedRoundTable, type RoundTable } from "./followed-round-table.js";
import { isTranslatable, isVotable, type ListedText, untranslatedAmendments } from "./text-state.js";

/** All texts by round table. Round tables that vote only on translated texts come first. */
export function TextList({ conference }: { readonly conference: Conference }) {
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatRoundTablesDocument,
    variables: { id: conference.id },
  });
  const { roundTables = [], ruleSet } = data?.conference ?? {};
  const needsTranslations = ({ kind }: (typeof roundTables)[number]): boolean =>
    ruleSet!.bodies.some((one) => one.kind === kind && one.hasLanguageGate);
  const order = roundTables.toSorted((a, b) => Number(needsTranslations(b)) - Number(needsTranslations(a)));
  return (
    <>
      <h1>{t("desk.texts")}</h1>
      {!data && <LoadingContent error={error} retry={() => refetch()} />}
      {order.map((one, index) => (
        <FollowedRoundTable key={one.id} id={one.id}>
          {(roundTable) => (
            <TextsOfRoundTable
              conferenceId={conference.id}
              roundTable={roundTable}
              needsTranslations={needsTranslations(one)}
              isFirst={index === 0}
            />
          )}
        </FollowedRoundTable>
      ))}
    </>
  );
}

interface TextsOfRoundTableProps {
  readonly conferenceId: string;
  readonly roundTable: RoundTable;
  /** Whether a vote can open only on texts with checked translations. */
  readonly needsTranslations: boolean;
  /** The first text of the first round table has the filled button. */
  readonly isFirst: boolean;
}

function TextsOfRoundTable({ conferenceId, roundTable, needsTranslations, isFirst }: TextsOfRoundTableProps) {
  const times = useTimes();
  const { data, error, refetch } = useRoundTableQuery(
    TextsOfRoundTableDocument,
    { id: roundTable.id, locale: locale() },
    { changedBy: changesTexts },
  );
  const texts = data?.roundTable?.agendaItems
    .flatMap(({ recommendations }) => recommendations)
    .toSorted((a, b) => weight(a) - weight(b));
  return (
    <section className="texts-of" aria-labelledby={roundTable.id}>
      <div className="texts-head">
        <h2 id={roundTable.id}>
          <span dir="auto">{roundTable.title}</span>{" "}
          {roundTable.startsAt && <span className="small quiet">{times.moment(roundTable.startsAt)}</span>}
        </h2>
        {roundTable.kind === "PLENARY" && (
          <Link className="button is-plain" href={`/conference/${conferenceId}/texts/merge`}>
            {t("texts.merge")}
          </Link>
        )}
      </div>
      {!texts && <Loading error={error} retry={refetch} />}
      {texts?.length === 0 && <Empty title={t("texts.none")}>{t("texts.noneWords")}</Empty>}
      {texts && texts.length > 0 && (
        <ul className="sheet tasks">
          {texts.map((text, index) => (
            <TextItem
              key={text.id}
              text={text}
              page={`/conference/${conferenceId}/texts/${text.id}`}
              isBlocked={needsTranslations && isVotable(text) && unconformedLanguages(text).length > 0}
              isFirst={isFirst && index === 0}
            />
          ))}
        </ul>
      )}
    </section>
  );
}

interface TextItemProps {
  readonly text: ListedText;
  readonly page: string;
  /** Whether no vote can open on it before it is translated. */
  readonly isBlocked: boolean;
  readonly isFirst: boolean;
}

function TextItem({ text, page, isBlocked, isFirst }: TextItemProps) {
  const openDialog = useDialogs();
  const missing = missingLanguages(text);
  const open = missing.filter((language) => isTranslatable(text, language));
  const other = text.currentVersion.languages.find(({ conformity }) => conformity !== "ORIGINAL")?.locale;
  return (
    <li data-blocked={isBlocked || undefined}>
      <Icon name={isBlocked ? "warning" : missing.length === 0 ? "check" : "list"} />
      <div>
        <h3 dir="auto">{text.title}</h3>
        <p className="quiet">{stateOf(text, isBlocked).join(" · ")}</p>
      </div>
      <div className="row-of-buttons">
        {text.state === "ADOPTED" && (
          <button
            type="button"
            className="button"
            onClick={() => openDialog((close) => <ForwardDialog text={text} onClose={close} />)}
          >
            {t("forward.send")}
            <span className="unseen"> {text.title}</span>
          </button>
        )}
        {open.length > 1 && <span aria-hidden="true">{t("texts.languages")}</span>}
        {open.map((one, index) => (
          <Link
            key={one}
            className={isFirst && index === 0 ? "button is-main" : "button"}
            href={`${page}/${one.toLowerCase()}`}
            aria-label={`${t("texts.translate", { language: enumLabel("language", one) })}: ${text.title}`}
          >
            {open.length > 1
              ? enumLabel("language", one)
              : t("texts.translate", { language: enumLabel("language", one) })}
          </Link>
        ))}
        {open.length === 0 && other && (
          <Link className="button is-plain" href={`${page}/${other.toLowerCase()}`}>
            {t("texts.compare")}
            <span className="unseen"> {text.title}</span>
          </Link>
        )}
      </div>
    </li>
  );
}

/** Says how far a text is, and what is left to translate. */
function stateOf(text: ListedText, isBlocked: boolean): string[] {
  const names = (locales: readonly Locale[]): string => list(locales.map((one) => enumLabel("language", one)));
  const unconformed = unconformedLanguages(text);
  const untitled = text.currentVersion.languages
    .filter(({ locale: one, title }) => title === null && !unconformed.includes(one))
    .map((one) => one.locale);
  const outdated = text.currentVersion.languages.flatMap((one) => (one.marks.includes("OUTDATED") ? one.locale : []));
  const drafts = text.currentVersion.languages.flatMap(({ locale: one, conformity }) =>
    conformity === "DRAFT" && !outdated.includes(one) && isTranslatable(text, one) ? one : [],
  );
  const amendments = untranslatedAmendments(text);
  const counted = [...new Set(amendments.map(({ count }) => count))].map((count) => {
    const languages = names(amendments.filter((one) => one.count === count).map((one) => one.locale));
    return t("texts.untranslatedAmendments", { count, languages });
  });
  return [
    enumLabel("textState", text.state),
    isBlocked && t("texts.blocked", { languages: names(unconformed) }),
    outdated.length > 0 && t("texts.outdated", { languages: names(outdated) }),
    drafts.length > 0 && t("texts.drafts", { languages: names(drafts) }),
    untitled.length > 0 && t("texts.untitled", { languages: names(untitled) }),
    ...counted,
    missingLanguages(text).length === 0 && t("texts.complete"),
  ].filter((part) => part !== false);
}

/** The languages in which the paragraphs or the title are not checked, or an amendment is not translated. */
function missingLanguages(text: ListedText): Locale[] {
  const amended = untranslatedAmendments(text).map((one) => one.locale);
  return text.currentVersion.languages.flatMap(({ locale: one, isChecked }) =>
    isChecked && !amended.includes(one) ? [] : one,
  );
}

/** Only these can prevent a vote. */
const unconformedLanguages = ({ currentVersion }: ListedText): Locale[] =>
  currentVersion.languages
    .filter(({ conformity }) => conformity === null || conformity === "DRAFT")
    .map((one) => one.locale);

/** Adopted texts that wait for the plenary come first, then those that wait for a translation, then the others. */
function weight(text: ListedText): number {
  if (text.state === "ADOPTED") return 0;
  if (!isVotable(text)) return 3;
  return missingLanguages(text).length > 0 ? 1 : 2;
}
