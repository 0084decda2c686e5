import { FacilitatorConferenceStateDocument } from "../../../api/generated/facilitator.js";
import type { ObstacleProps } from "../../../features/chair/page-parts.js";
import { missingLanguages } from "../../../features/chair/questions.js";
import { type RoundTable, useRoundTable } from "../../../features/chair/round-table-context.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/action.js";
import { useDialogs } from "../../../parts/dialog.js";
import { Icon } from "../../../parts/icon.js";
import { usePolledQuery } from "../../../parts/use-polled-query.js";
import { NobodyMayVoteDialog } from "./nobody-may-vote-dialog.js";
import { withErrorBoundary } from "../../../parts/error-boundary.js";

/** Stands in the place of a step that the server would refuse, and says what must happen first. */
export const Obstacle = withErrorBoundary(function Obstacle(props: ObstacleProps) {
  const { roundTable } = useRoundTable();
  const openDialog = useDialogs();
  const { obstacle } = props;
  usePolledQuery(
    FacilitatorConferenceStateDocument,
    { id: roundTable.conference.id },
    obstacle === "conference" ? 3 : null,
  );
  return (
    <>
      <p className="obstacle" role="status">
        <Icon name="warning" /> {sentenceOn(props, roundTable)}
      </p>
      {obstacle === "credentials" && (
        <button
          type="button"
          className="button"
          onClick={() => openDialog((close) => <NobodyMayVoteDialog onClose={close} />)}
        >
          {t("obstacle.why")}
        </button>
      )}
    </>
  );
});

function sentenceOn({ obstacle, text }: ObstacleProps, { quorum, conference }: RoundTable): string {
  if (obstacle === "quorum")
    return t("obstacle.quorum", { present: quorum.presentCount, required: quorum.requiredCount });
  if (obstacle === "sponsors")
    return t("obstacle.sponsors", { has: text!.sponsors.length, required: conference.ruleSet.minimumSponsors });
  if (obstacle !== "languages") return t(`obstacle.${obstacle}`);
  const languages = missingLanguages(text!).map(({ locale }) => enumLabel("language", locale));
  return t("obstacle.languages", { languages: list(languages) });
}
