import { useEffect } from "react";
import { ProgrammeDocument } from "../../api/generated/programme.js";
import { locale } from "../../messages/messages.js";
import { useQuery } from "../../parts/use-query.js";

/** How often the programme is loaded again while the page is visible, in milliseconds. */
const INTERVAL = 60_000;

/**
 * Loads the programme of a conference, and keeps it up to date. Not for the secretariat: the page on which it changes the programme
 * loads all values together with their version.
 */
export function useProgramme(id: string) {
  const [{ data, error, fetching }, execute] = useQuery({
    query: ProgrammeDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const isSecretariat = data?.conference?.programmeVersion != null;
  useEffect(() => {
    if (isSecretariat) return;
    const timer = setInterval(() => {
      if (document.visibilityState === "visible") execute({ requestPolicy: "network-only" });
    }, INTERVAL);
    return () => clearInterval(timer);
  }, [execute, isSecretariat]);
  return { conference: data?.conference, viewer: data?.viewer, error, isLoading: fetching };
}
