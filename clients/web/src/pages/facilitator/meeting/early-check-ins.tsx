import type { ReactNode } from "react";
import { FacilitatorCallAttendanceDocument } from "../../../api/generated/facilitator-actions.js";
import { PeopleEarlyCheckInsDocument } from "../../../api/generated/people.js";
import type { PeopleEarlyCheckInsQuery } from "../../../api/generated/types.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useAct } from "../../../features/chair/use-act.js";
import { someOf } from "../../../features/drafting/labels.js";
import { ofType } from "../../../live/event-subjects.js";
import { day } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import { nameOf } from "../../../parts/names.js";
import { useNow } from "../../../parts/use-now.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

const changedBy = ofType(/^(AttendanceCalled|SeatsChanged)Event/);

/**
 * The opening clears the check-ins of earlier days. Where it needs a quorum, they are cleared first, so that the page shows who
 * is really there, and the phones ask for the check-in.
 */
export function AfterEarlyCheckIns({ children }: { readonly children: ReactNode }) {
  // Midnight has no event. A new key asks again.
  return <EarlyCheckIns key={useTimes().date(useNow())}>{children}</EarlyCheckIns>;
}

function EarlyCheckIns({ children }: { readonly children: ReactNode }) {
  const { roundTable } = useRoundTable();
  const { act, report } = useAct();
  const times = useTimes();
  const early = useEarlyCheckIns();
  if (early.length === 0) return children;
  const names = early.map(({ delegation, checkedInAt }) => `${nameOf(delegation)} (${day(times.date(checkedInAt))})`);
  const clear = async (): Promise<void> => {
    const input = { roundTableId: roundTable.id, entries: [] };
    if (await act(FacilitatorCallAttendanceDocument, { input })) report(t("early.cleared"), null);
  };
  const note = <p className="notice is-warning">{t("early.words", { names: someOf(names) })}</p>;
  return <NextButton label={t("early.clear")} note={note} onPress={clear} />;
}

function useEarlyCheckIns(): NonNullable<NonNullable<PeopleEarlyCheckInsQuery["roundTable"]>["earlyCheckIns"]> {
  const { roundTable, mayPreside } = useRoundTable();
  const needsQuorum = roundTable.conference.ruleSet.quorum.at.includes("OPEN_SITTING");
  const pause = roundTable.state !== "SCHEDULED" || !mayPreside || !needsQuorum;
  const variables = { id: roundTable.id, locale: locale() };
  const { data } = useRoundTableQuery(PeopleEarlyCheckInsDocument, variables, { changedBy, pause });
  return (!pause && data?.roundTable?.earlyCheckIns) || [];
}
