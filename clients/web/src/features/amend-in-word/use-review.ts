import { useRef, useState } from "react";
import { ProposeFromWordDocument } from "../../api/generated/amend-in-word.js";
import { idempotencyKey, useAction } from "../../parts/forms/action.js";
import { useUpload } from "../../parts/files/use-upload.js";
import type { Comparison, FileChange } from "./comparison.js";

export type Review = ReturnType<typeof useReview>;

interface Upload {
  readonly path: string;
  readonly comparison: Comparison;
  readonly file: File;
  /** Whether it replaces a list that had become out of date. */
  readonly isRepeated: boolean;
}

/** The changes of an uploaded file, which of them are ticked, and which are proposed. */
export function useReview(textId: string, onBehalfOfId: string | undefined) {
  const path = `/text-files/amendments/${textId}${onBehalfOfId ? `?onBehalfOfId=${onBehalfOfId}` : ""}`;
  const [latest, setUpload] = useState<Upload | null>(null);
  // What is proposed already depends on the delegation.
  const upload = latest?.path === path ? latest : null;
  const [ticked, setTicked] = useState<readonly FileChange[]>([]);
  const sender = useSender(textId, onBehalfOfId);
  const again = useUpload<Comparison>(path, (comparison, file) => {
    const chosen = new Set(ticked.map(subjectOf));
    setUpload({ path: latest!.path, comparison, file, isRepeated: true });
    setTicked(comparison.changes.filter((one) => isSafe(one) && chosen.has(subjectOf(one))));
  });
  const show = (comparison: Comparison, file: File): void => {
    again.cancel();
    sender.reset();
    setUpload({ path, comparison, file, isRepeated: false });
    setTicked(comparison.changes.filter(isSafe));
  };
  const open = upload?.comparison.changes.filter((one) => one.input && !sender.symbols.has(one)) ?? [];
  const propose = async (amendments: readonly (readonly FileChange[])[]): Promise<void> => {
    const reason = await sender.send(amendments, upload!.comparison.currentVersion);
    if (reason !== "STALE_VERSION" && reason !== "CHANGE_ALREADY_PROPOSED") return;
    sender.reset();
    again.send([upload!.file]);
  };
  return {
    path,
    upload,
    open,
    chosen: open.filter((one) => ticked.includes(one)),
    symbols: sender.symbols,
    isBusy: sender.isBusy || again.state?.kind === "sending",
    problem: again.state?.kind === "failed" ? again.state.message : sender.problem,
    show,
    choose: setTicked,
    propose,
  };
}

const isSafe = ({ input, parts }: FileChange): boolean => !!input && !parts.some((one) => one.hasShiftedReference);

/** Stays the same when the change is carried over to another version. */
const subjectOf = ({ parts }: FileChange): string =>
  JSON.stringify(parts.map(({ kind, paragraph, pieces }) => [kind, kind === "ADD" ? pieces : paragraph?.id]));

function useSender(recommendationId: string, onBehalfOfId: string | undefined) {
  const { run, reset, isBusy, problem } = useAction(ProposeFromWordDocument);
  const [symbols, setSymbols] = useState<ReadonlyMap<FileChange, string>>(new Map());
  /** The idempotency keys of unanswered requests, by their input: the user can tick others before trying again. */
  const keys = useRef(new Map<string, string>()).current;
  /** Stops at the first amendment that fails. Returns the reason if it was refused. */
  const send = async (
    amendments: readonly (readonly FileChange[])[],
    expectedVersion: number,
  ): Promise<string | null> => {
    for (const group of amendments) {
      const input = {
        recommendationId,
        expectedVersion,
        onBehalfOfId: onBehalfOfId ?? null,
        title: group.find((one) => one.input!.title)?.input!.title ?? null,
        changes: group.flatMap((one) => one.input!.changes),
        refuseDuplicates: true,
      };
      const request = JSON.stringify(input);
      if (!keys.has(request)) keys.set(request, idempotencyKey());
      const outcome = await run({ input: { ...input, idempotencyKey: keys.get(request)! } });
      if (outcome?.kind !== "done") return outcome?.kind === "refused" ? outcome.reason : null;
      keys.delete(request);
      const { symbol } = outcome.success.amendment;
      setSymbols((known) => new Map([...known, ...group.map((one) => [one, symbol] as const)]));
    }
    return null;
  };
  return { send, symbols, reset, isBusy, problem };
}
