import { FacilitatorRuleOnAmendmentDocument } from "../../../api/generated/facilitator-actions.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Amendment, Seat, TextDetails } from "../../../features/chair/types.js";
import { useDesk } from "../../../features/drafting/chair-context.js";
import { withoutPosition } from "../../../features/drafting/drafting-state.js";
import { LengthWarning } from "../../../features/limits/warnings.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { isOpen, numberOf } from "../../../parts/text/voting-order.js";
import { Contradictions, OtherAmendments } from "../amendments/amendment-effects.js";
import { References } from "../amendments/references.js";

interface DetailsProps {
  readonly text: TextDetails;
  readonly amendment: Amendment;
  /** Whether to load what its adoption would do to other amendments and to references. */
  readonly hasEffects: boolean;
}

export function ChangeDetails({ text, amendment, hasEffects }: DetailsProps) {
  return (
    <>
      <AmendmentWords
        className="change-words"
        amendment={amendment}
        lang={text.currentVersion.originalLocale.toLowerCase()}
      />
      {amendment.reason && (
        <p dir="auto" className="quiet change-note">
          {amendment.reason}
        </p>
      )}
      {hasEffects && isOpen(amendment) && (
        <LengthWarning paragraphs={text.currentVersion.original} amendment={amendment} />
      )}
      <Contradictions text={text} amendment={amendment} />
      {hasEffects && isOpen(amendment) && <OtherAmendments text={text} amendment={amendment} />}
      {hasEffects && isOpen(amendment) && <References text={text} amendmentId={amendment.id} />}
    </>
  );
}

/** What the card of a change has no room for. */
export function ChangeDetailsDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { roundTable, seats, mayPreside } = useRoundTable();
  const text = useProgress().shownText;
  const live = useDesk().outline.amendments.get(id);
  const rule = useAction(FacilitatorRuleOnAmendmentDocument);
  const amendment = text?.amendments.find((candidate) => candidate.id === id);
  const stances = live && {
    SUPPORT: live.supporterIds,
    OPPOSE: live.opponentIds,
    NONE: withoutPosition(live, roundTable.seats),
  };
  return (
    <PlainDialog title={amendment ? nameOfAmendment(amendment) : t("drafting.change")} onClose={onClose}>
      {text && amendment && <ChangeDetails text={text} amendment={amendment} hasEffects />}
      {Object.entries(stances ?? {}).map(([stance, ids]) => (
        <p key={stance}>
          <strong>
            {enumLabel("drafting.stance", stance)} ({ids.length})
          </strong>{" "}
          {list(namesAmong(seats, ids))}
        </p>
      ))}
      {mayPreside && amendment?.state === "PROPOSED" && (
        <p>
          <button
            type="button"
            className="button is-small"
            onClick={() => void rule.run({ input: { amendmentId: id, isInOrder: true } })}
          >
            {t("action.allowChange")}
          </button>
        </p>
      )}
      <Problem message={rule.problem} />
    </PlainDialog>
  );
}

/** Returns for example "A.2 (Senegal)". */
export const nameOfAmendment = (amendment: Pick<Amendment, "symbol" | "proposedBy">): string =>
  `${numberOf(amendment)} (${nameOf(amendment.proposedBy)})`;

export const namesAmong = (seats: ReadonlyMap<string, Seat>, ids: readonly string[]): string[] =>
  ids.flatMap((id) => (seats.has(id) ? nameOf(seats.get(id)!.delegation) : []));
