import { RegionOfDelegationDocument } from "../../api/generated/moving.js";
import { ofType } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { locale, t } from "../../messages/messages.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";

/** Says why a delegation stays in the plenary while the regions meet. */
export function LeftOut({ delegationId }: { readonly delegationId: string }) {
  const variables = { id: delegationId, locale: locale() };
  const changedBy = ofType(/^(Split|Region)ChangedEvent/);
  const delegation = useRoundTableQuery(RegionOfDelegationDocument, variables, { changedBy, spread: LONG_SPREAD }).data
    ?.node;
  if (!delegation || !("region" in delegation)) return null;
  const { region } = delegation;
  const why = region
    ? t(region.isMeeting ? "split.leftOut.noSeat" : "split.leftOut.notMeeting", { name: region.name })
    : t("split.leftOut.none");
  return (
    <p role="status" className="left-out">
      {why} {t("split.leftOut.followsBack")}
    </p>
  );
}
