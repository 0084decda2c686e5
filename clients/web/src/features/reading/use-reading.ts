import { useEffect, useRef, useState } from "react";
import { ReadTextDocument } from "../../api/generated/reading.js";
import type { Locale, ReadTextQuery } from "../../api/generated/types.js";
import { loadRefusals } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { causeOf } from "../../parts/failure.js";
import type { Correction } from "./corrections.js";

export type Reading = NonNullable<ReadTextQuery["readText"]>;

export interface Source {
  readonly text: string;
  readonly corrections: readonly Correction[];
  readonly locale: Locale;
  /** The text that is revised. */
  readonly recommendationId: string | null;
  readonly privateDraftId: string | null;
}

interface State {
  /** The last reading. It is that of an earlier text while the user types. */
  readonly reading: Reading | null;
  /** The text that was read. */
  readonly text: string;
  readonly failure: string | null;
}

/** The pause in typing after which the text is read, in milliseconds. A long text waits up to a second more. */
const PAUSE = 250;

/** Asks the server how it reads a text, whenever the user pauses. */
export function useReading(source: Source): State & { retry: () => void } {
  const { text, corrections, locale, recommendationId, privateDraftId } = source;
  // Without the cache, which would keep every state of the text.
  const client = useApp().api.uncached.urql;
  const [state, setState] = useState<State>({ reading: null, text: "", failure: null });
  const [attempt, setAttempt] = useState(0);
  const sentText = useRef<string | null>(null);
  useEffect(() => {
    let request: { unsubscribe(): void } | undefined;
    const send = (): void => {
      sentText.current = text;
      const variables = { text, corrections: [...corrections], locale, recommendationId, privateDraftId };
      request = client.query(ReadTextDocument, variables).subscribe(({ data, error }) => {
        const reading = data?.readText;
        if (!reading) return setState((last) => ({ ...last, failure: causeOf(error) }));
        setState({ reading, text, failure: null });
        if (reading.problem) void loadRefusals().then(() => setState((last) => ({ ...last })));
      });
    };
    const timer = setTimeout(
      send,
      (sentText.current ?? text) === text ? 0 : PAUSE + Math.min(1_000, text.length / 300),
    );
    return () => {
      clearTimeout(timer);
      request?.unsubscribe();
    };
  }, [client, text, corrections, locale, recommendationId, privateDraftId, attempt]);
  return { ...state, retry: () => setAttempt(attempt + 1) };
}
