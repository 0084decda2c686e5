import { useState } from "react";
import { SecretariatIssueAccessCodesDocument } from "../../../api/generated/secretariat.js";
import { useAction } from "../../../parts/forms/action.js";
import { useApp } from "../../../parts/app-context.js";
import type { Conference } from "../parts/types.js";

/** Maximum number of access codes in one request. */
const MAX_CODES = 200;

const DAY = 86_400_000;

interface CodeOptions {
  /** Whether the earlier codes of these people end. */
  readonly replace: boolean;
  /** Whether the codes are for progress reports after the conference. */
  readonly isForReports: boolean;
}

interface IssueCodes {
  /** Returns the codes by the id of the participation. After a failure these are the ones that were issued before it. */
  readonly run: (ids: readonly string[], options: CodeOptions) => Promise<Map<string, string>>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Issues access codes to any number of people, in as many requests as that takes. */
export function useIssueCodes(conference: Conference): IssueCodes {
  const { clock } = useApp();
  const issue = useAction(SecretariatIssueAccessCodesDocument);
  const [isRunning, setRunning] = useState(false);
  const run: IssueCodes["run"] = async (ids, { replace, isForReports }) => {
    const expiresAt = expiryOf(conference, isForReports, clock.now());
    // Codes from before the own one is replaced would be listed as those of a predecessor.
    const isOwn = (id: string): number => Number(id === conference.myParticipation?.id);
    const waiting = ids.toSorted((a, b) => isOwn(b) - isOwn(a));
    const codes = new Map<string, string>();
    setRunning(true);
    while (waiting.length > 0) {
      const participationIds = waiting.splice(0, MAX_CODES);
      const outcome = await issue.run({ input: { participationIds, replace, expiresAt, isForBadges: true } });
      if (outcome?.kind !== "done") break;
      for (const { participation, accessCode } of outcome.success.codes) codes.set(participation.id, accessCode);
    }
    setRunning(false);
    return codes;
  };
  return { run, isBusy: isRunning, problem: issue.problem };
}

/**
 * Returns when new codes expire. A badge can be made months ahead, so it works until 14 days after the conference, but at most for a
 * year. Codes for progress reports work for a year.
 */
function expiryOf({ endsOn }: Conference, isForReports: boolean, now: number): string {
  const afterEnd = Math.max(Date.parse(endsOn) + DAY, now) + 14 * DAY;
  return new Date(Math.min(isForReports ? Infinity : afterEnd, now + 365 * DAY)).toISOString();
}
