import { TextCorrigendaDocument } from "../../api/generated/corrigenda.js";
import { ofText } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { Corrigenda, Corrigendum } from "./corrigenda.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";

/** The corrigenda of a text, after those of the texts from which it comes. */
export const TextCorrigenda = withErrorBoundary(function TextCorrigenda({
  textId,
  isStaff,
}: {
  readonly textId: string;
  readonly isStaff?: boolean;
}) {
  const { data, error, refetch } = useRoundTableQuery(
    TextCorrigendaDocument,
    { id: textId },
    { changedBy: changesCorrigenda(textId), spread: isStaff ? 0 : LONG_SPREAD },
  );
  const text = data?.recommendation;
  if (!text) return error ? <Loading error={error} retry={refetch} /> : null;
  return (
    <>
      {text.originCorrigenda.map(({ corrigendum, isMissing }) => (
        <Corrigendum key={corrigendum.id} corrigendum={corrigendum} name={corrigendum.symbol!} isWarning={isMissing}>
          <p>{t(!isMissing ? "corrigenda.ofOrigin" : isStaff ? "corrigenda.toCarry" : "corrigenda.missing")}</p>
        </Corrigendum>
      ))}
      <Corrigenda corrigenda={text.corrigenda} />
    </>
  );
});

export const changesCorrigenda = (textId: string) =>
  ofText(textId, /^(Corrigendum|RecommendationRevised|TranslationFiled|Ballot(Closed|Annulled)|DecisionDeclared)/);
