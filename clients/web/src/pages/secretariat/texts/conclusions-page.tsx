import { useRef, useState } from "react";
import { Link } from "wouter";
import { ConclusionsArrangeDocument, ConclusionsDraftDocument } from "../../../api/generated/conclusions.js";
import { SecretariatRoundTablesDocument } from "../../../api/generated/secretariat.js";
import { TextsOfRoundTableDocument } from "../../../api/generated/texts.js";
import type { Locale } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { Loading, LoadingContent } from "../../../parts/frame/loading.js";
import { move, MoveButtons } from "../../../parts/forms/move-buttons.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import type { Conference } from "../parts/types.js";
import { Empty } from "../../../parts/empty.js";
import { type Arrangement, arrangementOf, rebase, type SavedConclusions } from "./arrangement.js";
import { changesTexts, FollowedRoundTable, type RoundTable } from "./followed-round-table.js";
import { PublishDialog } from "./publish-dialog.js";
import { directionOf } from "./translation.js";
import { useFormattedPaste } from "../../../features/pasting/use-formatted-paste.js";

/** Puts the texts that the plenary endorsed in order, with a preamble, and publishes them as the conclusions. */
export function ConclusionsPage({ conference }: { readonly conference: Conference }) {
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatRoundTablesDocument,
    variables: { id: conference.id },
  });
  const plenary = data?.conference?.roundTables.find(({ kind }) => kind === "PLENARY");
  return (
    <>
      <h1>{t("conclusions.title")}</h1>
      {!data && <LoadingContent error={error} retry={() => refetch()} />}
      {plenary && (
        <FollowedRoundTable id={plenary.id}>
          {(roundTable) => <LoadedConclusions conference={conference} plenary={roundTable} />}
        </FollowedRoundTable>
      )}
    </>
  );
}

interface LoadedConclusionsProps {
  readonly conference: Conference;
  readonly plenary: RoundTable;
}

function LoadedConclusions({ conference, plenary }: LoadedConclusionsProps) {
  const times = useTimes();
  const { data: texts, ...textsLoading } = useRoundTableQuery(
    TextsOfRoundTableDocument,
    { id: plenary.id, locale: locale() },
    { changedBy: changesTexts },
  );
  const { data, error, refetch } = useRoundTableQuery(
    ConclusionsDraftDocument,
    { id: conference.id },
    { changedBy: ({ __typename }) => __typename === "ConclusionsPublishedEvent" },
  );
  /** What this page has saved last. It is shown until the query returns it or a later version. */
  const [answer, setAnswer] = useState<SavedConclusions | null>(null);
  if (!texts) return <Loading error={textsLoading.error} retry={textsLoading.refetch} />;
  if (!data) return <Loading error={error} retry={refetch} />;
  const loaded = data.conference?.conclusionsDocument ?? null;
  const saved = answer && answer.version > (loaded?.version ?? 0) ? answer : loaded;
  const endorsed = texts
    .roundTable!.agendaItems.flatMap(({ recommendations }) => recommendations)
    .filter(({ state }) => state === "ENDORSED");
  if (saved?.publishedAt)
    return (
      <>
        {!saved.isIntact && <p className="notice is-wrong">{t("conclusions.altered")}</p>}
        <p role="status">{t("conclusions.published", { at: times.moment(saved.publishedAt) })}</p>
        <Link className="button is-main" href={`/conference/${conference.id}/conclusions`}>
          {t("conclusions.open")}
        </Link>
        <p>{t("conclusions.reportsWords")}</p>
        <Link className="button" href={`/conference/${conference.id}/badges?reports`}>
          {t("conclusions.reports")}
        </Link>
      </>
    );
  if (endorsed.length === 0) return <Empty title={t("conclusions.empty")}>{t("conclusions.emptyWords")}</Empty>;
  return <Draft conference={conference} saved={saved} endorsed={endorsed} onSaved={setAnswer} refetch={refetch} />;
}

interface DraftProps {
  readonly conference: Conference;
  /** Null if nothing has been saved yet. */
  readonly saved: SavedConclusions | null;
  readonly endorsed: readonly { readonly id: string; readonly symbol: string; readonly title: string }[];
  readonly onSaved: (saved: SavedConclusions) => void;
  readonly refetch: () => void;
}

function Draft({ conference, saved, endorsed, onSaved, refetch }: DraftProps) {
  const openDialog = useDialogs();
  const draft = useDraft(`conclusions ${conference.id}`);
  const latest = useRef(draft);
  latest.current = draft;
  const save = useAction(ConclusionsArrangeDocument);
  const { current, isChanged, isOutdated } = arrangementOf(draft.text, saved, endorsed);
  const write = (part: Partial<Arrangement>): void => draft.write(JSON.stringify({ ...current, ...part }));
  const run = async (): Promise<void> => {
    const preamble = conference.workingLanguages.flatMap((one) => {
      const text = current.preambles[one]?.trim();
      return text ? [{ locale: one, text }] : [];
    });
    const { version: expectedVersion, order: recommendationIds } = current;
    const outcome = await save.run({
      input: { conferenceId: conference.id, expectedVersion, recommendationIds: [...recommendationIds], preamble },
    });
    if (outcome?.kind === "done") {
      const { conclusions } = outcome.success;
      onSaved(conclusions);
      // Somebody who has typed meanwhile goes on from what was saved.
      const { key, text, write: replace } = latest.current;
      if (key === draft.key) draft.remove();
      else if (text !== "") replace(rebase(text, conclusions.version));
    }
    if (outcome) refetch();
  };
  const missing = conference.workingLanguages.filter((one) => !current.preambles[one]?.trim());
  return (
    <>
      {isOutdated && (
        <OtherDraft onUse={() => draft.write("")} onKeep={() => write({ version: saved?.version ?? 0 })} />
      )}
      <h2>{t("conclusions.order")}</h2>
      <Order order={current.order} endorsed={endorsed} onChange={(order) => write({ order })} />
      <h2>{t("translate.preamble")}</h2>
      <div className="preambles">
        {conference.workingLanguages.map((one) => (
          <Preamble
            key={one}
            language={one}
            text={current.preambles[one] ?? ""}
            onType={(text) => write({ preambles: { ...current.preambles, [one]: text } })}
          />
        ))}
      </div>
      <Problem message={save.problem} />
      <div className="row-of-buttons">
        {isChanged ? (
          <button type="button" className="button is-main" disabled={save.isBusy} onClick={() => void run()}>
            {t("conclusions.save")}
          </button>
        ) : (
          <button
            type="button"
            className="button is-main"
            onClick={() =>
              openDialog((close) => (
                <PublishDialog
                  conferenceId={conference.id}
                  version={current.version}
                  count={current.order.length}
                  missing={missing}
                  onAnswer={refetch}
                  onClose={close}
                />
              ))
            }
          >
            {t("conclusions.publish")}
          </button>
        )}
        {saved && (
          <Link className="button" href={`/conference/${conference.id}/conclusions`}>
            {t("conclusions.preview")}
          </Link>
        )}
      </div>
    </>
  );
}

interface OtherDraftProps {
  readonly onUse: () => void;
  readonly onKeep: () => void;
}

/** Asks which draft to continue with, after somebody else has saved one. */
function OtherDraft({ onUse, onKeep }: OtherDraftProps) {
  return (
    <div className="notice is-warning" role="status">
      <p>{t("conclusions.outdated")}</p>
      <div className="row-of-buttons">
        <button type="button" className="button" onClick={onUse}>
          {t("conclusions.useTheirs")}
        </button>
        <button type="button" className="button" onClick={onKeep}>
          {t("conclusions.keepMine")}
        </button>
      </div>
    </div>
  );
}

interface OrderProps extends Pick<DraftProps, "endorsed"> {
  readonly order: readonly string[];
  readonly onChange: (order: readonly string[]) => void;
}

/** The endorsed texts in the order of the document. */
function Order({ order, endorsed, onChange }: OrderProps) {
  return (
    <ol className="sheet ordered">
      {order.map((id, index) => {
        const { title, symbol } = endorsed.find((one) => one.id === id)!;
        return (
          <li key={id}>
            <span className="number">{index + 1}</span>
            <p>
              <bdi>{title}</bdi>{" "}
              <bdi className="small quiet" dir="ltr">
                {symbol}
              </bdi>
            </p>
            <MoveButtons
              name={title}
              isFirst={index === 0}
              isLast={index === order.length - 1}
              onMove={(by) => onChange(move(order, index, by))}
            />
          </li>
        );
      })}
    </ol>
  );
}

interface PreambleProps {
  readonly language: Locale;
  readonly text: string;
  readonly onType: (text: string) => void;
}

function Preamble({ language, text, onType }: PreambleProps) {
  const paste = useFormattedPaste(text, onType);
  return (
    <div>
      <label>
        {enumLabel("language", language)}
        <LimitedTextarea
          rows={4}
          limit={20_000}
          lang={language.toLowerCase()}
          dir={directionOf(language)}

          {...paste.props}
        />
      </label>
      {paste.note}
    </div>
  );
}
