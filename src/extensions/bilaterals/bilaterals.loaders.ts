import { In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { BilateralArrangement } from "./bilateral-arrangement.entity.js";
import { BilateralAttendee, BilateralRequest } from "./bilateral-request.entity.js";

/** The requests of each delegation, whether it has asked or was asked. */
export async function requestsOf(reader: Reader, delegationIds: readonly string[]): Promise<BilateralRequest[][]> {
  const ids = In(delegationIds);
  const requests = await reader.read((tx) =>
    tx.find(BilateralRequest, {
      where: [{ firstDelegationId: ids }, { secondDelegationId: ids }],
      order: { id: "ASC" },
    }),
  );
  return delegationIds.map((id) =>
    requests.filter(({ firstDelegationId, secondDelegationId }) =>
      [firstDelegationId, secondDelegationId].includes(id),
    ),
  );
}

/** When and where a delegation has the meeting of a request. A key contains the ids of both. */
export const meetingOf = rowBy(BilateralAttendee, ["delegationId", "requestId"]);

/** The last arrangement of each conference; null if none has ended. */
export const arrangementOf = rowBy(BilateralArrangement, "conferenceId", { where: "arranged_at IS NOT NULL" });

/** The number of bilateral meetings in each sitting. */
export async function meetingsIn(reader: Reader, sittingIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT sitting_id AS id, count(*)::int AS count FROM bilateral_attendee
       WHERE sitting_id = ANY($1) AND is_first GROUP BY sitting_id`,
      [sittingIds],
    ),
  );
  const counts = new Map(rows.map(({ id, count }) => [id, count]));
  return sittingIds.map((id) => counts.get(id) ?? 0);
}
