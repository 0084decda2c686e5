import { useLocation } from "wouter";
import { FacilitatorConferenceStateDocument } from "../../../api/generated/facilitator.js";
import { labelOfAction } from "../../../features/chair/actions.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { usePanel } from "../../../features/chair/panel-context.js";
import { useProgress } from "../../../features/chair/progress.js";
import { missingLanguages, type Obstacle } from "../../../features/chair/questions.js";
import { type RoundTable, useRoundTable } from "../../../features/chair/round-table-context.js";
import { nextText } from "../../../features/chair/situation.js";
import { translatingAction } from "../../../features/chair/translating-action.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { QUOTAS } from "../../../features/limits/limits.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { noQuorumSentence } from "../../../parts/round-table/quorum.js";
import { NobodyMayVoteDialog } from "./nobody-may-vote-dialog.js";
import { SettleFirstDialog } from "./settle-first-dialog.js";

/** Takes the place of a step that the server would refuse: it says what must happen first, and leads there if it can. */
export function ObstacleStep({ obstacle, of }: { readonly obstacle: Obstacle; readonly of?: TextDetails }) {
  const { roundTable, chooseText } = useRoundTable();
  const current = useProgress().text;
  const text = of ?? current;
  const { show } = usePanel();
  const opening = useOpening();
  const [, navigate] = useLocation();
  const { id, myParticipation } = roundTable.conference;
  usePolledQuery(FacilitatorConferenceStateDocument, { id }, obstacle === "conference" ? 3 : null);
  const other = nextText(roundTable, text);
  // Another text need not wait for this one.
  const toOtherText = other && ([t("steps.nextText"), () => chooseText(other.id)] as const);
  const showPeople = (): void => {
    show("people");
    requestAnimationFrame(() => document.getElementById("side-body")?.focus());
  };
  const translating = translatingAction(roundTable, text ? [text] : []);
  const ways: Record<Obstacle, readonly [label: string, run: () => unknown] | undefined> = {
    conference: myParticipation?.isSecretariat
      ? [t("action.setUp"), () => navigate(`/conference/${id}/set-up`)]
      : undefined,
    ballots: undefined,
    credentials: [t("obstacle.why"), opening(NobodyMayVoteDialog, {})],
    quorum: lacksVotes(roundTable)
      ? [t("obstacle.why"), opening(NobodyMayVoteDialog, {})]
      : [t("action.toPeople"), showPeople],
    proposals: [`${t("obstacle.proposals.do")} …`, opening(SettleFirstDialog, { text: text! })],
    references: [`${t("obstacle.references.do")} …`, opening(SettleFirstDialog, { text: text! })],
    languages: [labelOfAction(translating), translating.run],
    draftingGroup: toOtherText,
    sponsors: toOtherText,
    operative: toOtherText,
  };
  const [label = t("obstacle.waiting"), run] = ways[obstacle] ?? [];
  const note = (
    <p className="obstacle" role="status">
      <Icon name="warning" />
      {sentenceOn(obstacle, text, roundTable)}
    </p>
  );
  return <NextButton label={label} note={note} onPress={run} />;
}

/** Whether delegations that are present would make a difference if they could vote. */
const lacksVotes = ({ state, quorum }: RoundTable): boolean => state === "OPEN" && quorum.withoutVoteCount > 0;

export function sentenceOn(obstacle: Obstacle, text: TextDetails | null, { quorum, conference }: RoundTable): string {
  if (obstacle === "ballots") return t("quota.ballots", { limit: QUOTAS.ballots });
  if (obstacle === "quorum") return noQuorumSentence(quorum);
  if (obstacle === "sponsors")
    return t("obstacle.sponsors", { has: text!.sponsors.length, required: conference.ruleSet.minimumSponsors });
  if (obstacle !== "languages") return t(`obstacle.${obstacle}`);
  const missing = missingLanguages(text!);
  const languages = list(missing.map(({ locale }) => enumLabel("language", locale)));
  const areDrafts = missing.every(({ conformity }) => conformity === "DRAFT");
  return t(areDrafts ? "obstacle.unchecked" : "obstacle.languages", { languages });
}
