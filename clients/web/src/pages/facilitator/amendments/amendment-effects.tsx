import { FacilitatorRuleOnAlternativesDocument } from "../../../api/generated/facilitator-actions.js";
import { FacilitatorAmendmentEffectsDocument } from "../../../api/generated/facilitator.js";
import type { FacilitatorAmendmentEffectsQuery } from "../../../api/generated/types.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { changesText } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { someOf } from "../../../features/drafting/labels.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { numberOf } from "../../../parts/text/voting-order.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

type Effects = NonNullable<FacilitatorAmendmentEffectsQuery["amendment"]>;
type Effect = Effects["ifAdopted"][number];

interface Props {
  readonly text: TextDetails;
  readonly amendment: Amendment;
}

/** What adopted amendments contradict in this one. */
export function Contradictions({ text, amendment: { contradictions } }: Props) {
  if (contradictions.length === 0) return null;
  return (
    <ul className="effects notice is-warning">
      {contradictions.map(({ adopted, phrase }, index) => (
        <li key={index}>
          {contradictionOf(
            adopted ? labelOf(text, adopted) : t("amendment.revisedText"),
            phrase && { original: phrase.original, theirs: phrase.adopted, own: phrase.proposed },
            "moves",
          )}
        </li>
      ))}
    </ul>
  );
}

/** One line for each other amendment that the chair has to know about before a vote on this one. */
export function OtherAmendments({ text, amendment: { id } }: Props) {
  const { data, error, refetch } = useRoundTableQuery(
    FacilitatorAmendmentEffectsDocument,
    { id },
    { changedBy: changesText(text.id) },
  );
  const amendment = data?.amendment;
  if (!amendment) return <Loading error={error} retry={refetch} />;
  const adopted = amendment.possibleAlternatives.filter(({ settledAt }) => settledAt !== null);
  const effects = amendment.ifAdopted.filter((one) => linesFor(text, one).length > 0);
  if (adopted.length + effects.length === 0) return null;
  return (
    <ul className="effects">
      {adopted.map((other) => (
        <li key={other.id}>
          {t("amendment.samePlace", { symbol: labelOf(text, other) })}{" "}
          <AlternativesButton amendment={amendment} other={other} />
        </li>
      ))}
      {effects.map((one) => (
        <li key={one.amendment.id}>
          {linesFor(text, one).join(" ")}{" "}
          {amendment.possibleAlternatives.some((other) => other.id === one.amendment.id) && (
            <AlternativesButton amendment={amendment} other={one.amendment} />
          )}
        </li>
      ))}
    </ul>
  );
}

/** The amendments that cannot stand as they are if this one is adopted. */
export function Dropped({ text, amendment: { id } }: Props) {
  const { data } = useRoundTableQuery(FacilitatorAmendmentEffectsDocument, { id }, { changedBy: changesText(text.id) });
  const names = data?.amendment?.ifAdopted.flatMap(({ effect, amendment }) =>
    effect === "LAPSES" || effect === "CONTRADICTED" ? labelOf(text, amendment) : [],
  );
  return names?.length ? <p className="quiet">{t("amendment.dropped", { names: someOf(names) })}</p> : null;
}

/** Lets the chair rule that only one of two amendments can apply, or take this back. */
function AlternativesButton({
  amendment,
  other,
}: {
  readonly amendment: Effects;
  readonly other: { readonly id: string };
}) {
  const { roundTable, isVoting, mayPreside } = useRoundTable();
  const rule = useAction(FacilitatorRuleOnAlternativesDocument);
  const areAlternatives = amendment.alternatives.some(({ id }) => id === other.id);
  const input = { amendmentId: amendment.id, alternativeId: other.id, areAlternatives: !areAlternatives };
  return (
    <>
      {areAlternatives && <>{t("amendment.areAlternatives")} </>}
      {mayPreside && roundTable.state === "OPEN" && (
        <button
          type="button"
          className="button is-small"
          disabled={rule.isBusy || isVoting}
          onClick={() => void rule.run({ input })}
        >
          {t(areAlternatives ? "amendment.bothApply" : "amendment.onlyOne")}
        </button>
      )}
      <Problem message={rule.problem} />
    </>
  );
}

function linesFor(text: TextDetails, { effect, amendment, phrasesToRead, contradictions }: Effect): string[] {
  const symbol = labelOf(text, amendment);
  switch (effect) {
    case "REBASED":
      if (phrasesToRead.length === 0) return [];
      return [t("amendment.read", { symbol, phrases: list(phrasesToRead.map((words) => t("quoted", { words }))) })];
    case "CONTAINED":
      return [t("amendment.same", { symbol })];
    case "LAPSES":
      return [t("amendment.lapses", { symbol })];
    case "CONTRADICTED":
      return contradictions.map(({ phrase }) =>
        contradictionOf(
          symbol,
          phrase && { original: phrase.original, theirs: phrase.proposed, own: phrase.adopted },
          "deletes",
        ),
      );
  }
}

/**
 * Returns what another amendment does with a phrase, and what this one has there. If neither has words there, one of them
 * deletes the phrase and the other one moves it: `ifEmpty` says which of this the other amendment does.
 */
function contradictionOf(
  symbol: string,
  phrase: { readonly original: string; readonly theirs: string; readonly own: string } | null,
  ifEmpty: "moves" | "deletes",
): string {
  if (phrase === null) return t("amendment.movesParagraph", { symbol });
  const { original, theirs, own } = phrase;
  if (theirs === own) return t(`amendment.${ifEmpty}Phrase`, { symbol, original });
  const change = theirs === "" ? "DELETE" : original === "" ? "ADD" : "REPLACE";
  return t("amendment.contradiction", {
    change: t(`amendment.phrase.${change}`, { symbol, original, words: theirs }),
    own: own === "" ? t("amendment.ownNothing") : t("amendment.ownWords", { words: own }),
  });
}

/** Returns for example "A.2 (Senegal)". */
function labelOf(text: TextDetails, other: { readonly id: string; readonly symbol: string }): string {
  const proposer = text.amendments.find(({ id }) => id === other.id)?.proposedBy;
  return proposer ? `${numberOf(other)} (${nameOf(proposer)})` : numberOf(other);
}
