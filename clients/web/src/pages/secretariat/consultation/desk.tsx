import "../../../features/consultation/consultation.css";
import { useEffect, useRef, useState } from "react";
import { ConsultationDeskDocument } from "../../../api/generated/consultation.js";
import type { ConsultationState } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { Empty } from "../../../parts/empty.js";
import { Heading } from "../../../features/consultation/heading.js";
import { PrepareForm } from "./prepare-form.js";
import { Review } from "./review.js";
import { Prepared, Running, type Step } from "./steps.js";

const BY_STATE = { PREPARED: Prepared, OPEN: Running, CLOSED: Review, PUBLISHED: Review };
/** The states in which a consultation has a next step, the most pressing first. */
const PRESSING: readonly ConsultationState[] = ["PREPARED", "CLOSED", "OPEN"];

/** The consultations on the secretariat page: prepare, open, close, read the answers, file the themes and publish. */
export function ConsultationDesk({ id }: { readonly id: string }) {
  const [{ data, error }, execute] = useQuery({
    query: ConsultationDeskDocument,
    variables: { id, locale: locale() },
    // Cached questions could be older than the version of the consultation.
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const isBegun = useDraft(`consultation ${id}`).text !== "";
  /** `id` is null for a new consultation. One that was begun comes back after a reload. */
  const [current, setCurrent] = useState<{ readonly id: string | null; readonly step: Step } | null>(
    isBegun ? { id: null, step: "edit" } : null,
  );
  const page = useStepFocus(current);
  const conference = data?.conference;
  if (!conference) return <LoadingContent error={error} retry={reload} />;
  const finish = (): void => {
    setCurrent(null);
    reload();
  };
  const consultations = conference.consultations.toReversed();
  const next = PRESSING.flatMap((pressing) => consultations.filter(({ state }) => state === pressing))[0];
  const isNew = current?.id === null;
  return (
    <div ref={page} className="consultation">
      <h1 tabIndex={-1}>{t("consultation.title")}</h1>
      {consultations.length === 0 && !isNew && (
        <Empty title={t("consultation.none")}>{t("consultation.firstWords")}</Empty>
      )}
      {isNew && (
        <section className="panel consultation" aria-label={t("consultation.new")}>
          <PrepareForm conference={conference} consultationId={null} onClose={finish} />
        </section>
      )}
      {consultations.map((consultation) => {
        const Content = BY_STATE[consultation.state];
        return (
          <section key={consultation.id} className="panel consultation" aria-labelledby={consultation.id}>
            <Heading consultation={consultation} />
            <Content
              conference={conference}
              consultation={consultation}
              step={current?.id === consultation.id ? current.step : null}
              isNext={current === null && consultation === next}
              onStep={(step) => (step ? setCurrent({ id: consultation.id, step }) : finish())}
              reload={reload}
            />
          </section>
        );
      })}
      {!isNew && (
        <button
          type="button"
          className={consultations.length === 0 ? "button is-main" : "button"}
          onClick={() => setCurrent({ id: null, step: "edit" })}
        >
          {t("consultation.new")}
        </button>
      )}
    </div>
  );
}

/** The button that ends a step disappears with it. The focus then goes to the heading of its consultation. */
function useStepFocus(current: { readonly id: string | null } | null) {
  const page = useRef<HTMLDivElement>(null);
  const last = useRef(current);
  useEffect(() => {
    const ended = current === null && last.current;
    if (ended) (document.getElementById(ended.id ?? "") ?? page.current?.querySelector("h1"))?.focus();
    last.current = current;
  }, [current]);
  return page;
}
