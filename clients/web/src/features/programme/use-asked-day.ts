import { useSearchParams } from "wouter";
import { NO_DAY } from "./entries.js";

/** Returns the `day` of the address, and a function that changes it. Its date is null for the sittings without a time. */
export function useAskedDay(): readonly [string | null, (date: string | null) => void] {
  const [parameters, setParameters] = useSearchParams();
  return [parameters.get("day"), (date) => setParameters({ day: date ?? NO_DAY }, { replace: true })];
}
