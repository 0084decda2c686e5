import { ProgrammeDocument } from "../../api/generated/programme.js";
import { locale } from "../../messages/messages.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { PROGRAMME_KINDS, useReloadAfterChanges } from "../../features/programme/use-reload-after-changes.js";

/**
 * No event tells that the own admission has ended, or where a bilateral meeting takes place, which is confidential. So the
 * programme is also loaded at this interval, in milliseconds.
 */
const INTERVAL = 60_000;

/**
 * Loads the programme of a conference, and keeps it up to date. Not for the secretariat: the page on which it changes the programme
 * loads all values together with their version.
 */
export function useProgramme(id: string) {
  const [{ data, error, fetching, stale }, execute] = useQuery({
    query: ProgrammeDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const conference = data?.conference;
  useReloadAfterChanges({
    conference: conference?.programmeVersion == null ? conference : null,
    kinds: PROGRAMME_KINDS,
    reload: () => execute({ requestPolicy: "network-only" }),
    isLoading: fetching || (stale && !error),
    interval: INTERVAL,
  });
  return { conference, error, isLoading: fetching };
}
