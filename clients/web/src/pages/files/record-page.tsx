import { useState } from "react";
import { Link } from "wouter";
import { RecordPageDocument } from "../../api/generated/files.js";
import type { RecordPageQuery } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { TimesProvider } from "../../parts/app-context.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { useCorrigendumChanges } from "../../features/corrigenda/use-corrigendum-changes.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { AdoptedText } from "./adopted-text.js";
import { Downloads } from "../../features/files/downloads.js";
import { Note, NoteEditor, type Section } from "./note.js";

type RoundTable = NonNullable<RecordPageQuery["roundTable"]>;

/** The summary record of a round table. The rapporteur adds prose here. */
export function RecordPage({ id }: { readonly id: string }) {
  const [{ data, fetching, error }, execute] = useQuery({
    query: RecordPageDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const roundTable = data?.roundTable;
  const reload = (): void => execute({ requestPolicy: "network-only" });
  useCorrigendumChanges(roundTable?.conference, fetching, reload);
  if (!roundTable) return <MissingPage isLoading={fetching} error={error} reason="refusal.NOT_FOUND" />;
  return (
    <TimesProvider conference={roundTable.conference}>
      <div className="record">
        <PageStrip />
        <main className="page files">
          <p className="row-of-buttons">
            <Link className="button" href={`/conference/${roundTable.conference.id}/files`}>
              {t("files.title")}
            </Link>
            <button type="button" className="button" onClick={() => print()}>
              {t("sheet.print")}
            </button>
          </p>
          <h1>
            <bdi>{roundTable.title}</bdi>
          </h1>
          <Downloads kind="SUMMARY_RECORD" files={roundTable.files} />
          {!roundTable.summaryRecord.isIntact && <p className="notice is-wrong">{t("record.altered")}</p>}
          {roundTable.state !== "CLOSED" && <p className="quiet">{t("record.provisional")}</p>}
          <Sections roundTable={roundTable} reload={reload} />
        </main>
      </div>
    </TimesProvider>
  );
}

function Sections({ roundTable, reload }: { readonly roundTable: RoundTable; readonly reload: () => void }) {
  // Only one form is open at a time, so that the page has one filled button.
  const [openId, setOpenId] = useState("");
  const { sections, mayWriteNotes } = roundTable.summaryRecord;
  return sections.map((section, index) => {
    const { id } = section.agendaItem ?? roundTable;
    const start = sections.slice(0, index).reduce((sum, { sentences }) => sum + sentences.length, 1);
    return (
      <section key={id} className="panel" aria-labelledby={id}>
        <h2 id={id}>{section.title}</h2>
        <ol start={start}>
          {section.sentences.map(({ text, source, adoptedText }, place) => (
            <li key={place}>
              {text}{" "}
              <Link className="small" href={pageOf(source, roundTable)}>
                {t(source.__typename === "Ballot" ? "sheet.link" : "record.source")}
              </Link>
              {adoptedText && <AdoptedText text={adoptedText} />}
            </li>
          ))}
        </ol>
        {section.corrigenda.map((text, place) => (
          <p key={place}>{text}</p>
        ))}
        {section.note && <Note note={section.note} />}
        {mayWriteNotes && (
          <NoteEditor
            roundTableId={roundTable.id}
            section={section}
            isOpen={openId === id}
            setOpen={(isOpen) => setOpenId(isOpen ? id : "")}
            reload={reload}
          />
        )}
      </section>
    );
  });
}

function pageOf(source: Section["sentences"][number]["source"], { id, conference }: RoundTable): string {
  if (source.__typename === "Ballot") return `/ballot/${source.id}`;
  if (source.__typename === "Recommendation") return `/table/${id}/text/${source.id}`;
  if (source.__typename === "Amendment") return `/table/${id}/text/${source.recommendation.id}`;
  if (source.__typename === "Sitting") return `/conference/${conference.id}/programme`;
  return `/table/${id}`;
}
