import { useCallback, useEffect, useRef } from "react";
import type { AnyVariables, TypedDocumentNode } from "urql";
import { useQuery } from "./use-query.js";

/** Loads what has no events, and again every few seconds while the tab is visible. With 0 seconds, it waits. */
export function usePolledQuery<Data, Variables extends AnyVariables>(
  query: TypedDocumentNode<Data, Variables>,
  variables: Variables,
  seconds: number,
) {
  const [result, execute] = useQuery<Data, Variables>({
    query,
    variables,
    requestPolicy: "cache-and-network",
    pause: seconds === 0,
  });
  const reload = useRef(() => {});
  reload.current = () => execute({ requestPolicy: "network-only" });
  const reloadNow = useCallback(() => reload.current(), []);
  useEffect(() => {
    if (seconds === 0) return;
    const timer = setInterval(() => document.hidden || reload.current(), seconds * 1000);
    return () => clearInterval(timer);
  }, [seconds]);
  return { data: result.data, error: result.error, reload: reloadNow };
}
