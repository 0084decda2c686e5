import type { CombinedError } from "urql";
import { EndingDocument } from "../../api/generated/ending.js";
import type { Locale } from "../../api/generated/types.js";
import { ofType } from "../../live/event-subjects.js";
import { SHORT_SPREAD } from "../../live/round-table-feed.js";
import { locale, t } from "../../messages/messages.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { type Agreed, agreedAt, type Text, type Translate } from "./agreed.js";

/** A text with up to so many paragraphs is shown whole. */
const SHORT_TEXT = 6;

/** These can follow the close. */
const CHANGES =
  /^(Corrigendum|Translation|BallotAnnulled|DecisionDeclared|Recommendation|PriorityTable|IdeaTopic(Deleted|Renamed))/;

interface Reading {
  readonly locale: Locale;
  readonly t: Translate;
}

/** Loads what a round table agreed, and keeps it current. Without a `reading`, it loads nothing. */
export function useAgreed(
  id: string,
  reading: Reading | null = { locale: locale(), t },
): {
  readonly agreed: Agreed | null;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
} {
  const { data, error, refetch } = useRoundTableQuery(
    EndingDocument,
    { id, locale: reading?.locale ?? locale(), paragraphLimit: SHORT_TEXT + 1 },
    { changedBy: ofType(CHANGES), spread: SHORT_SPREAD, pause: !reading },
  );
  const roundTable = data?.roundTable;
  const agreed = reading && roundTable && agreedAt(roundTable, reading.t);
  return { agreed: agreed ?? null, error, refetch };
}

/** Returns the wording if it was loaded whole. */
export const shortWordingOf = ({ correctedText }: Text): Text["correctedText"] =>
  correctedText && correctedText.paragraphs.length <= SHORT_TEXT ? correctedText : null;
