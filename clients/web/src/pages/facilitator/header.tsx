import type { ReactNode } from "react";
import { StatusStrip } from "../../parts/status-strip.js";
import { Icon } from "../../parts/icon.js";
import { comma } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import type { RoundTable } from "../../features/chair/round-table-context.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { Bell } from "../../features/notices/bell.js";
import { JoiningPart } from "./people/joining.js";

/** The header: the round table, the number of delegations present, and how far this is from the quorum. */
export function Header({ roundTable, children }: { readonly roundTable: RoundTable; readonly children?: ReactNode }) {
  const { quorum, myAdmission } = roundTable;
  const who = t(myAdmission.isPresiding ? "facilitator.presiding" : "facilitator.staff");
  const hasLatecomers = Boolean(useJoining()?.requests.length) && roundTable.state !== "SCHEDULED";
  return (
    <StatusStrip title={roundTable.title} who={who}>
      {children}
      {hasLatecomers && <JoiningPart place="header" />}
      <span className="fact figures" data-short={!quorum.isMet || undefined}>
        <Icon name={quorum.isMet ? "check" : "warning"} />
        <span>
          {t("presence.count", { present: quorum.presentCount, base: quorum.baseCount })}
          {comma()}
          {quorum.isMet
            ? t("quorum.margin", { margin: quorum.margin })
            : t("quorum.short", { missing: -quorum.margin })}
        </span>
      </span>
      <Bell conferenceId={roundTable.conference.id} />
    </StatusStrip>
  );
}
