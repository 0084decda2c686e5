import { useId, useState } from "react";
import {
  ConsultationAsPublishedDocument,
  SecretariatPublishThemesDocument,
} from "../../../api/generated/consultation.js";
import type { PublishedFigures } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { Results } from "../../../features/consultation/results.js";
import type { ReviewedConsultation } from "../../../features/consultation/types.js";
import { Decision } from "./decision.js";

const FIGURES: readonly PublishedFigures[] = ["TOTALS", "REGIONS"];

interface PublishProps {
  readonly consultation: ReviewedConsultation;
  readonly onClose: () => void;
  readonly reload: () => void;
}

/** Asks which figures the participants get, and shows them below as they will be. */
export function Publish({ consultation, onClose, reload }: PublishProps) {
  const { id: consultationId, version: expectedVersion } = consultation;
  const name = useId();
  const publish = useAction(SecretariatPublishThemesDocument);
  const [figures, setFigures] = useState<PublishedFigures>("TOTALS");
  const send = async (): Promise<void> => {
    const outcome = await publish.run({ input: { consultationId, expectedVersion, figures } });
    if (outcome?.kind === "done") onClose();
    else reload();
  };
  return (
    <>
      <Decision label={t("consultation.publish")} action={publish} onCancel={onClose} onConfirm={() => void send()}>
        <fieldset>
          <legend>{t("consultation.whichFigures")}</legend>
          {FIGURES.map((value) => (
            <div key={value}>
              <label className="tick">
                <input
                  type="radio"
                  name={name}
                  checked={figures === value}
                  aria-describedby={name + value}
                  onChange={() => setFigures(value)}
                />
                <strong>{t(`consultation.figures.${value}`)}</strong>
              </label>
              <p id={name + value} className="small quiet">
                {t(`consultation.figuresWords.${value}`)}
              </p>
            </div>
          ))}
        </fieldset>
        <p>{t("consultation.publishWords")}</p>
      </Decision>
      <h3>{t("consultation.asPublished")}</h3>
      <AsPublished key={`${figures} ${expectedVersion}`} consultation={consultation} figures={figures} />
    </>
  );
}

interface AsPublishedProps {
  readonly consultation: ReviewedConsultation;
  readonly figures: PublishedFigures;
}

/** The results as everybody outside the secretariat gets them. */
export function AsPublished({ consultation: { id, questions }, figures }: AsPublishedProps) {
  const [{ data, error }, execute] = useQuery({
    query: ConsultationAsPublishedDocument,
    variables: { id, locale: locale(), figures },
    requestPolicy: "network-only",
  });
  const results = data?.node?.__typename === "Consultation" && data.node.results;
  if (!results) return <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />;
  return <Results questions={questions} figures={results} />;
}
