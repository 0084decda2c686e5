import { useEffect, useState } from "react";
import { SecretariatUndoAddedDelegateDocument } from "../../../api/generated/secretariat.js";
import type { Locale } from "../../../api/generated/types.js";
import { useApp } from "../../../parts/app-context.js";
import { minutes } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { partsOf } from "./list-parts.js";
import { ListProgress } from "./list-progress.js";
import type { Line } from "../parts/types.js";
import type { Enrol } from "./use-delegate-list.js";

const MINUTES = 10;

interface UndoProps {
  /** The lines that have changed something. */
  readonly lines: readonly Line[];
  /** The language of people for whom none is chosen. */
  readonly language: Locale;
  readonly enrol: Enrol;
}

/** Undoes an enrolment within ten minutes: restores functions, addresses and languages, and withdraws added delegates. */
export function Undo({ lines, language, enrol }: UndoProps) {
  const { api } = useApp();
  const [left, setLeft] = useState(MINUTES * 60);
  const [counts, setCounts] = useState<{ readonly undone: number; readonly failed: number } | null>(null);
  useEffect(() => {
    const end = performance.now() + MINUTES * 60_000;
    const timer = setInterval(() => setLeft(Math.max(0, (end - performance.now()) / 1000)), 1_000);
    return () => clearInterval(timer);
  }, []);
  const withdraw = async (delegateId: string): Promise<boolean> => {
    const { data } = await api.urql
      .mutation(SecretariatUndoAddedDelegateDocument, { input: { delegateId } })
      .toPromise();
    return data?.withdrawDelegate.__typename === "WithdrawDelegateSuccess";
  };
  const undo = async (): Promise<void> => {
    let [undone, failed] = [0, 0];
    setCounts({ undone, failed });
    for (const part of partsOf(lines)) {
      const restored = await restore(part, language, enrol);
      for (const { result } of part) {
        const { id } = result!.delegate!;
        const isUndone =
          result!.action === "ADD"
            ? (await withdraw(id)) && (restored.has(id) || !result!.contactBefore)
            : restored.get(id) === result!.before;
        if (isUndone) undone += 1;
        else failed += 1;
        setCounts({ undone, failed });
      }
    }
  };
  if (counts && counts.undone + counts.failed < lines.length)
    return <ListProgress done={counts.undone + counts.failed} all={lines.length} />;
  if (counts)
    return (
      <p role="status" className={counts.failed > 0 ? "notice is-warning" : "notice is-good"}>
        {t("list.undone", counts)}
      </p>
    );
  if (left === 0) return null;
  return (
    <button type="button" className="button is-grave" onClick={() => void undo()}>
      {t("list.undo", { left: minutes(left) })}
    </button>
  );
}

/**
 * Enrols the same people with what they had before, and returns their functions by delegate id. A head stays unless the previous
 * one returns. People who were withdrawn or renamed meanwhile are left out, because their lines would add them again.
 */
async function restore(lines: readonly Line[], language: Locale, enrol: Enrol): Promise<Map<string, string>> {
  const withOldHead = new Set(lines.filter(({ result }) => result!.before === "HEAD").map(({ country }) => country));
  const previous = lines.map((line): Line => {
    const { before, contactBefore } = line.result!;
    const staysHead = line.function === "HEAD" && !withOldHead.has(line.country);
    return {
      ...line,
      function: staysHead ? "HEAD" : (before ?? (line.function === "HEAD" ? "ADVISER" : line.function)),
      email: contactBefore && (contactBefore.email ?? ""),
      language: contactBefore && (contactBefore.language ?? language),
    };
  });
  const checked = await enrol(previous, true);
  if (typeof checked === "string") return new Map();
  const possible = checked.filter(
    ({ result }, index) => result!.action !== "PROBLEM" && result!.delegate?.id === lines[index]!.result!.delegate!.id,
  );
  const restored = possible.length > 0 ? await enrol(possible, false) : [];
  return new Map(
    typeof restored === "string" ? [] : restored.map((line) => [line.result!.delegate!.id, line.function]),
  );
}
