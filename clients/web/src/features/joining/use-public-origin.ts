import { PublicOriginDocument } from "../../api/generated/joining.js";
import { useQuery } from "../../parts/requests/use-query.js";

/** Returns the origin for a link that another device opens. This page may have one that others cannot reach. */
export function usePublicOrigin(): string {
  const [{ data }] = useQuery({ query: PublicOriginDocument });
  return data?.viewer.participations[0]?.conference.joining.origin ?? location.origin;
}
