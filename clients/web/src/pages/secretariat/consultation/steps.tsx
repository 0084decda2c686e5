import { Link } from "wouter";
import {
  SecretariatCloseConsultationDocument,
  SecretariatOpenConsultationDocument,
} from "../../../api/generated/consultation.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, type Outcome, useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { scaleHint } from "../../../features/consultation/scale.js";
import type { DeskConference, DeskConsultation } from "../../../features/consultation/types.js";
import { ExtendForm } from "./closing-time.js";
import { Decision } from "./decision.js";
import { PrepareForm } from "./prepare-form.js";

/** A form or a question that is open. The page has at most one. */
export type Step = "edit" | "open" | "extend" | "close" | "publish";

export interface StepProps {
  readonly conference: DeskConference;
  readonly consultation: DeskConsultation;
  readonly step: Step | null;
  /** Whether this consultation has the filled button of the page. */
  readonly isNext: boolean;
  readonly onStep: (step: Step | null) => void;
  readonly reload: () => void;
}

/** A consultation that only the secretariat sees yet. */
export function Prepared({ conference, consultation, step, isNext, onStep, reload }: StepProps) {
  const { id: consultationId, version: expectedVersion, closesAt } = consultation;
  const times = useTimes();
  const open = useAction(SecretariatOpenConsultationDocument);
  if (step === "edit")
    return <PrepareForm conference={conference} consultationId={consultationId} onClose={() => onStep(null)} />;
  const input = { consultationId, expectedVersion };
  const finish = (outcome: Outcome<unknown> | null): void => (outcome?.kind === "done" ? onStep(null) : reload());
  return (
    <>
      <QuestionList consultation={consultation} />
      {step === "open" ? (
        <Decision
          label={t("consultation.open")}
          action={open}
          onCancel={() => onStep(null)}
          onConfirm={() => void open.run({ input }).then(finish)}
        >
          <p>{t("consultation.openWords", { at: times.moment(closesAt) })}</p>
        </Decision>
      ) : (
        <p className="row-of-buttons">
          <button type="button" className="button" onClick={() => onStep("edit")}>
            {t("consultation.change")}
          </button>
          <button type="button" className={isNext ? "button is-main" : "button"} onClick={() => onStep("open")}>
            {t("consultation.open")} …
          </button>
        </p>
      )}
    </>
  );
}

/** A consultation that the delegations are answering. */
export function Running({ conference, consultation, step, isNext, onStep, reload }: StepProps) {
  const close = useAction(SecretariatCloseConsultationDocument);
  const finish = (outcome: Outcome<unknown> | null): void => (outcome?.kind === "done" ? onStep(null) : reload());
  return (
    <>
      <p className="notice is-good">{t("consultation.noCount")}</p>
      <QuestionList consultation={consultation} />
      {step === "extend" ? (
        <ExtendForm conference={conference} consultation={consultation} onClose={() => onStep(null)} reload={reload} />
      ) : step === "close" ? (
        <Decision
          label={t("consultation.close")}
          action={close}
          onCancel={() => onStep(null)}
          onConfirm={() => void close.run({ input: { consultationId: consultation.id } }).then(finish)}
        >
          <p>{t("consultation.closeWords")}</p>
        </Decision>
      ) : (
        <p className="row-of-buttons">
          <button type="button" className="button" onClick={() => onStep("extend")}>
            {t("consultation.extend")}
          </button>
          <button type="button" className="button" onClick={() => onStep("close")}>
            {t("consultation.close")} …
          </button>
          {isNext && (
            <Link className="button is-main" href={`/conference/${conference.id}`}>
              {t("consultation.toOverview")}
            </Link>
          )}
        </p>
      )}
    </>
  );
}

function QuestionList({ consultation }: Pick<StepProps, "consultation">) {
  return (
    <ol className="consultation">
      {consultation.questions.map(({ number, kind, text, options }) => (
        <li key={number} className="numbered">
          <span className="number">{number}.</span>
          <div>
            <strong dir="auto">{text}</strong>
            <p className="small quiet">{enumLabel("consultationKind", kind)}</p>
            {kind !== "TEXT" && (
              <p className="small">
                {kind === "SCALE" ? scaleHint(options) : list(options.map((option) => `\u2068${option}\u2069`))}
              </p>
            )}
          </div>
        </li>
      ))}
    </ol>
  );
}
