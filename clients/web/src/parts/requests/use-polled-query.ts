import { useCallback, useEffect, useRef } from "react";
import type { AnyVariables, TypedDocumentNode } from "urql";
import { useQuery } from "./use-query.js";

/** Loads what has no events, and again every few seconds while the tab is visible. With 0 seconds it loads once, with null not at all. */
export function usePolledQuery<Data, Variables extends AnyVariables>(
  query: TypedDocumentNode<Data, Variables>,
  variables: Variables,
  seconds: number | null,
) {
  const [result, execute] = useQuery<Data, Variables>({
    query,
    variables,
    requestPolicy: "cache-and-network",
    pause: seconds === null,
  });
  const reload = useRef(() => {});
  reload.current = () => execute({ requestPolicy: "network-only" });
  const reloadNow = useCallback(() => reload.current(), []);
  useEffect(() => {
    if (!seconds) return;
    const timer = setInterval(() => document.hidden || reload.current(), seconds * 1000);
    return () => clearInterval(timer);
  }, [seconds]);
  return { data: result.data, error: result.error, reload: reloadNow };
}
