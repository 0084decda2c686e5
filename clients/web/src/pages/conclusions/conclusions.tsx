import "./conclusions.css";
import { useEffect } from "react";
import { Link } from "wouter";
import { ConclusionsSheetDocument } from "../../api/generated/conclusions.js";
import type { ConclusionsSheetQuery } from "../../api/generated/types.js";
import { Marks } from "../../features/translation/marks.js";
import { PlaceAndDays } from "../../parts/time/place-and-days.js";
import { locale, t } from "../../messages/messages.js";
import { TimesProvider, useTimes } from "../../parts/app-context.js";
import { Languages } from "../../parts/frame/languages.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { Paragraphs } from "../../parts/text/paragraphs.js";
import { useCorrigendumChanges } from "../../features/corrigenda/use-corrigendum-changes.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Downloads } from "../../features/files/downloads.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { Corrigenda, markOf } from "../../features/corrigenda/corrigenda.js";
import { Dialogs } from "../../parts/forms/dialog.js";
import { CorrigendumDesk } from "../../features/corrigenda/corrigendum-desk.js";

type Conference = NonNullable<ConclusionsSheetQuery["conference"]>;
type Document = NonNullable<Conference["conclusionsDocument"]>;

/** The conclusions of a conference in the language of the page, to read and to print. The secretariat also sees the draft. */
export function Conclusions({ id }: { readonly id: string }) {
  const [{ data, fetching, error }, execute] = useQuery({
    query: ConclusionsSheetDocument,
    variables: { id, locale: locale() },
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  useCorrigendumChanges(data?.conference, fetching, reload);
  const document = data?.conference?.conclusionsDocument;
  if (!document)
    return (
      <MissingPage
        isLoading={fetching}
        error={error}
        reason="conclusionsDocument.notPublished"
        advice="conclusionsDocument.notPublishedWords"
      />
    );
  return (
    <TimesProvider conference={data.conference!.venue}>
      <div>
        <PageStrip />
        <Dialogs>
          <Sheet conference={data.conference!} document={document} reload={reload} />
        </Dialogs>
      </div>
    </TimesProvider>
  );
}

interface SheetProps {
  readonly conference: Conference;
  readonly document: Document;
  readonly reload: () => void;
}

function Sheet({ conference, document, reload }: SheetProps) {
  const times = useTimes();
  const { id, title } = conference;
  // The home page links to each text.
  useEffect(() => globalThis.document.getElementById(location.hash.slice(1))?.scrollIntoView(), []);
  return (
    <main className="page conclusions">
      <div className="no-print conclusions-bar">
        {!document.publishedAt && (
          <Link className="button" href={`/conference/${id}/texts/conclusions`}>
            {t("page.back")}
          </Link>
        )}
        <Languages />
        <button type="button" className="button is-main" onClick={() => print()}>
          {t("sheet.print")}
        </button>
      </div>
      {document.publishedAt ? (
        <Downloads kind="CONCLUSIONS" files={conference.files} />
      ) : (
        <Downloads kind="INTERNAL_CONCLUSIONS" files={conference.internalFiles} />
      )}
      {!document.publishedAt && <p className="notice is-warning">{t("conclusionsDocument.draft")}</p>}
      {!document.isIntact && <p className="notice is-wrong">{t("conclusionsDocument.altered")}</p>}
      <header>
        <p>
          <bdi>{title}</bdi>
        </p>
        <h1>{t("conclusionsDocument.title")}</h1>
        <p className="quiet">
          <PlaceAndDays {...conference.venue} />
        </p>
      </header>
      <Preamble preambles={document.preambles} />
      {document.items.map((item) => (
        <Item key={item.symbol} item={item} conferenceId={id} reload={reload} />
      ))}
      {document.publishedAt && (
        <footer className="small quiet">
          <p>{t("conclusionsDocument.published", { at: times.moment(document.publishedAt) })}</p>
          {title !== document.title && (
            <p>
              {t("conclusionsDocument.originalTitle")} <bdi>{document.title}</bdi>
            </p>
          )}
          {(["hash", "paragraphsHash"] as const).map(
            (name) =>
              document[name] && (
                <p key={name}>
                  {t(`conclusionsDocument.${name}`)} <bdi dir="ltr">{document[name]}</bdi>
                </p>
              ),
          )}
          {document.items.some(({ corrigenda }) => corrigenda.length > 0) && <p>{t("corrigenda.hashes")}</p>}
        </footer>
      )}
    </main>
  );
}

/** Without one in the language of the page, it shows the same as the files: the English one, or else another. */
function Preamble({ preambles }: Pick<Document, "preambles">) {
  const inLanguage = (wanted: string): Document["preambles"][number] | undefined =>
    preambles.find((one) => one.locale === wanted);
  const shown = inLanguage(locale()) ?? inLanguage("EN") ?? preambles[0];
  if (!shown) return null;
  return (
    <>
      {shown.locale !== locale() && <p className="small quiet">{t("conclusionsDocument.original")}</p>}
      <p className="conclusions-preamble words" lang={shown.locale.toLowerCase()} dir="auto">
        {shown.text}
      </p>
    </>
  );
}

interface ItemProps {
  readonly item: Document["items"][number];
  readonly conferenceId: string;
  readonly reload: () => void;
}

function Item({ item, conferenceId, reload }: ItemProps) {
  const { number, title, origins, paragraphs, original, corrigenda, recommendation } = item;
  const symbol = [item.symbol, ...corrigenda.map(markOf)].join(" + ");
  const isTranslated = paragraphs.every(({ text }) => text !== null);
  return (
    <section id={`text-${number}`}>
      <h2 className="numbered">
        <span className="number">{number}.</span> <span dir="auto">{title}</span>
      </h2>
      <p className="small quiet">
        <bdi dir="ltr">{[symbol, ...origins].join(" ← ")}</bdi>
      </p>
      {!isTranslated && <p className="paragraph-note">{t("conclusionsDocument.original")}</p>}
      <Marks marks={item.marks} className="paragraph-note" />
      <Paragraphs paragraphs={paragraphs} original={original} />
      <Corrigenda corrigenda={corrigenda} />
      {recommendation?.mayProposeCorrigendum && (
        <div className="no-print">
          <CorrigendumDesk text={recommendation} conferenceId={conferenceId} title={title} onAnswer={reload} />
        </div>
      )}
    </section>
  );
}
