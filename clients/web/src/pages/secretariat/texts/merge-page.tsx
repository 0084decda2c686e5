import { useRef, useState } from "react";
import { Link } from "wouter";
import { SecretariatRoundTablesDocument } from "../../../api/generated/secretariat.js";
import { hasOpenChanges } from "../../../features/chair/disagreement.js";
import { textIdOf } from "../../../live/event-subjects.js";
import { TextsOfRoundTableDocument } from "../../../api/generated/texts.js";
import { TextsToMergeDocument } from "../../../api/generated/twins.js";
import type { Locale } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import type { Conference } from "../parts/types.js";
import { changesTexts, FollowedRoundTable, type RoundTable } from "./followed-round-table.js";
import { isVotable } from "./text-state.js";
import { NO_CHOICES } from "../../../features/twins/merge-plan.js";
import { commonLanguages, type Source } from "../../../features/twins/merge.js";
import { MergeForm } from "./merge-form.js";
import { titleIn } from "./translation.js";

/** Merges several texts of the plenary into a new one. */
export function MergePage({ conference }: { readonly conference: Conference }) {
  const [{ data }] = useQuery({ query: SecretariatRoundTablesDocument, variables: { id: conference.id } });
  const plenary = data?.conference?.roundTables.find(({ kind }) => kind === "PLENARY");
  return (
    <>
      <h1>{t("merge.title")}</h1>
      <p className="quiet">{t("merge.words")}</p>
      {plenary && (
        <FollowedRoundTable id={plenary.id}>
          {(roundTable) => <ChooseTexts conference={conference} plenary={roundTable} />}
        </FollowedRoundTable>
      )}
    </>
  );
}

function ChooseTexts({ conference, plenary }: { readonly conference: Conference; readonly plenary: RoundTable }) {
  const { data, error, refetch } = useRoundTableQuery(
    TextsOfRoundTableDocument,
    { id: plenary.id, locale: locale() },
    { changedBy: changesTexts },
  );
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const texts = data?.roundTable?.agendaItems.flatMap(({ recommendations }) => recommendations).filter(isVotable);
  if (!texts) return <Loading error={error} retry={refetch} />;
  // A text that was merged or decided meanwhile can no longer be chosen.
  const ids = chosen.filter((id) => texts.some((one) => one.id === id));
  if (texts.length < 2)
    return (
      <>
        <p>{t("merge.tooFew")}</p>
        <Link className="button" href={`/conference/${conference.id}/texts`}>
          {t("texts.all")}
        </Link>
      </>
    );
  return (
    <>
      <fieldset className="sheet merge-choice">
        <legend className="unseen">{t("merge.choose")}</legend>
        {texts.map(({ id, symbol, title }) => (
          <label key={id} className="radio">
            <input
              type="checkbox"
              checked={ids.includes(id)}
              onChange={() => setChosen(ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id])}
            />
            <span dir="auto">{title}</span>
            <bdi className="small quiet" dir="ltr">
              {symbol}
            </bdi>
          </label>
        ))}
      </fieldset>
      {ids.length >= 2 && <ChosenTexts conference={conference} plenaryId={plenary.id} ids={ids} />}
    </>
  );
}

interface ChosenTextsProps {
  readonly conference: Conference;
  readonly plenaryId: string;
  readonly ids: readonly string[];
}

function ChosenTexts({ conference, plenaryId, ids }: ChosenTextsProps) {
  const { data, error, refetch } = useRoundTableQuery(
    TextsToMergeDocument,
    { ids: [...ids], locale: locale() },
    { changedBy: (event) => changesTexts(event) && ids.some((id) => id === textIdOf(event)) },
  );
  const [wanted, setWanted] = useState<Locale | null>(null);
  const [choices, setChoices] = useState(NO_CHOICES);
  /** The version of each text when it was chosen. */
  const versions = useRef(new Map<string, number>());
  if (!data) return <Loading error={error} retry={refetch} />;
  const sources = data.nodes.filter((one): one is Source => one?.__typename === "Recommendation");
  const languages = commonLanguages(sources);
  const language = languages.find((one) => one === wanted) ?? languages[0];
  if (!language) return <p className="notice is-warning">{t("merge.noLanguage")}</p>;
  for (const { id, currentVersion } of sources)
    if (!versions.current.has(id)) versions.current.set(id, currentVersion.number);
  const revised = sources.filter(({ id, currentVersion }) => versions.current.get(id) !== currentVersion.number);
  return (
    <>
      {revised.length > 0 && (
        <p className="notice is-warning" role="status">
          {t("merge.revised", { texts: list(revised.map((one) => titleIn(one, locale()))) })}
        </p>
      )}
      {sources.filter(hasOpenChanges).map(({ id, symbol }) => (
        <p key={id} className="notice is-warning">
          {t("merge.unsettled")}{" "}
          <Link className="button is-small" href={`/table/${plenaryId}/text/${id}`}>
            <bdi dir="ltr">{symbol}</bdi>
          </Link>
        </p>
      ))}
      <MergeForm
        conference={conference}
        sources={sources}
        choices={choices}
        onChoose={setChoices}
        languages={languages}
        language={language}
        onLanguage={setWanted}
      />
    </>
  );
}
