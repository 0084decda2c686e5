import type { CombinedError } from "urql";
import { EndingDocument } from "../../api/generated/ending.js";
import { ofType } from "../../live/event-subjects.js";
import { SHORT_SPREAD } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";
import { type Agreed, agreedAt, type Text } from "./agreed.js";

/** A text with up to so many paragraphs is shown whole. */
const SHORT_TEXT = 6;

/** These can follow the close. */
const CHANGES =
  /^(Corrigendum|Translation|BallotAnnulled|DecisionDeclared|Recommendation|PriorityTable|IdeaTopic(Deleted|Renamed))/;

/** Loads what a round table agreed, and keeps it current. */
export function useAgreed(id: string): {
  readonly agreed: Agreed | null;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
} {
  const { data, error, refetch } = useRoundTableQuery(
    EndingDocument,
    { id, locale: locale(), paragraphLimit: SHORT_TEXT + 1 },
    { changedBy: ofType(CHANGES), spread: SHORT_SPREAD },
  );
  return { agreed: data?.roundTable ? agreedAt(data.roundTable) : null, error, refetch };
}

/** Returns the wording if it was loaded whole. */
export const shortWordingOf = ({ correctedText }: Text): Text["correctedText"] =>
  correctedText && correctedText.paragraphs.length <= SHORT_TEXT ? correctedText : null;
