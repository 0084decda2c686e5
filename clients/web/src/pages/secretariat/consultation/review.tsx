import { useState } from "react";
import { ConsultationReviewDocument } from "../../../api/generated/consultation.js";
import type { PublishedFigures } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { PrintButton } from "../../../features/consultation/print-button.js";
import { Results } from "../../../features/consultation/results.js";
import type { ReviewedConsultation } from "../../../features/consultation/types.js";
import { Downloads } from "../../../features/files/downloads.js";
import { AsPublished, Publish } from "./publish.js";
import { ReviewedAnswers } from "./reviewed-answer.js";
import type { StepProps } from "./steps.js";
import { ThemeEditor } from "./theme-editor.js";

/**
 * The results of a closed consultation with its answers. They are loaded for one consultation at a time, because an operation may
 * load only a certain number of rows.
 */
export function Review({ conference, consultation: { id }, step, isNext, onStep }: StepProps) {
  const [{ data, error }, execute] = useQuery({
    query: ConsultationReviewDocument,
    variables: { id, locale: locale() },
    // Cached themes could be older than the version of the consultation.
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const consultation = data?.node;
  if (consultation?.__typename !== "Consultation") return <Loading error={error} retry={reload} />;
  if (consultation.publishedFigures)
    return <Published consultation={consultation} figures={consultation.publishedFigures} />;
  if (step === "publish") return <Publish consultation={consultation} onClose={() => onStep(null)} reload={reload} />;
  return (
    <>
      <ExactResults consultation={consultation} />
      <ThemeEditor
        languages={conference.workingLanguages}
        consultation={consultation}
        isNext={isNext}
        onPublish={() => onStep("publish")}
        reload={reload}
      />
    </>
  );
}

interface PublishedProps {
  readonly consultation: ReviewedConsultation;
  readonly figures: PublishedFigures;
}

function Published({ consultation, figures }: PublishedProps) {
  const [isPublic, setPublic] = useState(false);
  const themes = consultation.themes.map(({ title, delegations }) => ({
    titles: { [locale()]: title },
    delegationIds: (delegations ?? []).map(({ id }) => id),
  }));
  return (
    <>
      <div className="no-print">
        <p>{t("consultation.publishedAs", { figures: t(`consultation.figures.${figures}`) })}</p>
        <label className="tick">
          <input type="checkbox" checked={isPublic} onChange={({ target }) => setPublic(target.checked)} />
          {t("consultation.showAsPublished")}
        </label>
      </div>
      {isPublic ? (
        <AsPublished consultation={consultation} figures={figures} />
      ) : (
        <ExactResults consultation={consultation} />
      )}
      <PrintButton />
      {!isPublic && (
        <div className="consultation no-print">
          <Downloads kind="CONSULTATION" files={consultation.files} />
          <Downloads kind="INTERNAL_CONSULTATION" files={consultation.internalFiles} />
          <ReviewedAnswers consultation={consultation} themes={themes} />
        </div>
      )}
    </>
  );
}

/** The note is printed too, because these figures must not be handed out. */
function ExactResults({ consultation: { questions, results } }: Pick<PublishedProps, "consultation">) {
  if (!results) return null;
  return (
    <>
      <p className="notice">{t("consultation.exactView")}</p>
      <Results questions={questions} figures={results} />
    </>
  );
}
