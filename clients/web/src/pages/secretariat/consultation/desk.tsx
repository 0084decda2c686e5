import "../../../features/planning/planning.css";
import "../../../features/consultation/consultation.css";
import { useState } from "react";
import {
  ConsultationDeskDocument,
  SecretariatCloseConsultationDocument,
  SecretariatOpenConsultationDocument,
} from "../../../api/generated/consultation.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { Confirmation } from "../../../parts/confirmation.js";
import { LoadingContent } from "../../../parts/loading.js";
import { useQuery } from "../../../parts/use-query.js";
import { Empty } from "../../../parts/empty.js";
import { ExtendForm } from "./closing-time.js";
import { Heading } from "../../../features/consultation/heading.js";
import { PrepareForm } from "./prepare-form.js";
import { Review } from "./review.js";
import { Themes } from "../../../features/consultation/themes.js";
import { Totals } from "../../../features/consultation/totals.js";
import type { DeskConference } from "../../../features/consultation/types.js";

/** The consultations on the secretariat page: prepare, open, close, read the answers and file the themes. */
export function ConsultationDesk({ id }: { readonly id: string }) {
  const [{ data, error }, execute] = useQuery({
    query: ConsultationDeskDocument,
    variables: { id, locale: locale() },
    // Cached questions could be older than the version of the consultation.
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  /** The id of the consultation that is being prepared, or "new". */
  const [edited, setEdited] = useState<string | null>(null);
  const conference = data?.conference;
  if (!conference) return <LoadingContent error={error} retry={reload} />;
  const form = (consultationId: string | null) => (
    <PrepareForm
      conference={conference}
      consultationId={consultationId}
      onClose={() => {
        setEdited(null);
        reload();
      }}
    />
  );
  return (
    <div className="consultation">
      <h1>{t("consultation.title")}</h1>
      {conference.consultations.length === 0 && edited === null && (
        <Empty title={t("consultation.none")}>{t("consultation.firstWords")}</Empty>
      )}
      {conference.consultations.toReversed().map((consultation) => (
        <section key={consultation.id} className="panel consultation" aria-labelledby={consultation.id}>
          <Heading consultation={consultation} />
          {edited === consultation.id ? (
            form(consultation.id)
          ) : (
            <Steps
              conference={conference}
              consultation={consultation}
              onEdit={() => setEdited(consultation.id)}
              reload={reload}
            />
          )}
        </section>
      ))}
      {edited === "new" ? (
        <section className="panel consultation">{form(null)}</section>
      ) : (
        <button type="button" className="button" onClick={() => setEdited("new")}>
          {t("consultation.new")}
        </button>
      )}
    </div>
  );
}

interface StepsProps {
  readonly conference: DeskConference;
  readonly consultation: DeskConference["consultations"][number];
  readonly onEdit: () => void;
  readonly reload: () => void;
}

/** What the secretariat does next with a consultation. */
function Steps({ conference, consultation, onEdit, reload }: StepsProps) {
  const { id: consultationId, state, version: expectedVersion, questions } = consultation;
  const open = useAction(SecretariatOpenConsultationDocument);
  const close = useAction(SecretariatCloseConsultationDocument);
  const [isAsking, setAsking] = useState(false);
  const [isExtending, setExtending] = useState(false);
  const finish = (): void => {
    setAsking(false);
    reload();
  };
  if (state === "PUBLISHED")
    return (
      <>
        <Themes themes={consultation.themes} />
        <Totals consultation={consultation} />
      </>
    );
  if (state === "CLOSED")
    return <Review languages={conference.workingLanguages} consultationId={consultationId} onPublished={reload} />;
  const isOpen = state === "OPEN";
  return (
    <>
      {isOpen && <p>{t("consultation.noCount")}</p>}
      <ol>
        {questions.map(({ number, text }) => (
          <li key={number} dir="auto">
            <span className="number">{number}.</span> {text}
          </li>
        ))}
      </ol>
      {isExtending && isOpen ? (
        <ExtendForm
          timeZone={conference.timeZone}
          consultation={consultation}
          onClose={() => setExtending(false)}
          reload={reload}
        />
      ) : isAsking ? (
        <Confirmation
          label={t(isOpen ? "consultation.close" : "consultation.open")}
          action={isOpen ? close : open}
          onCancel={() => setAsking(false)}
          onConfirm={() =>
            void (
              isOpen
                ? close.run({ input: { consultationId } })
                : open.run({ input: { consultationId, expectedVersion } })
            ).then((outcome) => (outcome?.kind === "done" ? finish() : reload()))
          }
        >
          {t(isOpen ? "consultation.closeWords" : "consultation.openWords")}
        </Confirmation>
      ) : (
        <p className="row-of-buttons">
          <button type="button" className="button" onClick={isOpen ? () => setExtending(true) : onEdit}>
            {t(isOpen ? "consultation.extend" : "consultation.change")}
          </button>
          <button type="button" className="button" onClick={() => setAsking(true)}>
            {t(isOpen ? "consultation.close" : "consultation.open")} …
          </button>
        </p>
      )}
    </>
  );
}
