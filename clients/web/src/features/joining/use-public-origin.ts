import { PublicOriginDocument } from "../../api/generated/joining.js";
import { useQuery } from "../../parts/use-query.js";
import { isLoopback } from "./address.js";

/** Returns the origin for a link that another device opens. The laptop that serves a meeting has another one itself. */
export function usePublicOrigin(): string {
  const pause = !isLoopback(location.hostname);
  const [{ data }] = useQuery({ query: PublicOriginDocument, pause });
  return data?.viewer.participations[0]?.conference.joining.origin ?? location.origin;
}
