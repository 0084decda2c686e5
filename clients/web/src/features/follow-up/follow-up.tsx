import "./follow-up.css";
import { useState } from "react";
import { t } from "../../messages/messages.js";
import { Empty } from "../../parts/empty.js";
import { ConclusionCard } from "./conclusion-card.js";
import { Progress } from "./progress.js";
import type { FollowUpConference } from "./types.js";

interface FollowUpProps {
  readonly conference: FollowUpConference;
  readonly reload: () => void;
}

/** The conclusions of all editions with the actions of the own country, and the progress by region. */
export function FollowUp({ conference, reload }: FollowUpProps) {
  const { id, followUp: editions, mayReportProgress, myParticipation, regions } = conference;
  // Only one form is open at a time, so that the page has one filled button.
  const [openForm, setOpenForm] = useState("");
  const isSecretariat = myParticipation?.isSecretariat === true;
  const progress = <Progress editions={editions} isSecretariat={isSecretariat} />;
  return (
    <div className="follow-up">
      <h1>{t("followUp.title")}</h1>
      {editions.length === 0 && <Empty title={t("followUp.none")}>{t("followUp.noneWords")}</Empty>}
      {editions.length > 0 && !isSecretariat && (
        <p className="quiet">{t(mayReportProgress ? "followUp.words" : "followUp.whoReports")}</p>
      )}
      {isSecretariat && progress}
      {editions.map((edition) => (
        <section key={edition.number} className="panel follow-up" aria-labelledby={`edition-${edition.number}`}>
          <h2 id={`edition-${edition.number}`} dir="auto">
            {edition.title}
          </h2>
          {edition.conclusions.map((conclusion) => (
            <ConclusionCard
              key={conclusion.id}
              conferenceId={id}
              conclusion={conclusion}
              forms={
                mayReportProgress ? { open: openForm, setOpen: setOpenForm, hasRegions: regions.length > 0 } : null
              }
              reload={reload}
            />
          ))}
        </section>
      ))}
      {!isSecretariat && progress}
    </div>
  );
}
