import { Link } from "wouter";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { nameOf } from "../../../parts/names.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";

/** Takes the place of a dialog that opens a ballot, and says what must happen first. */
export function NobodyMayVoteDialog({ onClose }: { readonly onClose: () => void }) {
  const { seats, conference } = useRoundTable().roundTable;
  const pending = seats
    .map(({ delegation }) => delegation)
    .filter(({ kind, credentials }) => kind === "MEMBER" && credentials === "PENDING");
  const isNobody = useNobodyMayVote();
  return (
    <Dialog
      title={t(isNobody ? "opening.nobody.title" : "opening.nobody.tooFew")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          {conference.myParticipation?.isSecretariat && (
            <Link className="button is-main" href={`/conference/${conference.id}/delegations`} onClick={onClose}>
              {t("desk.delegations")}
            </Link>
          )}
        </>
      }
    >
      <p className="notice is-warning">
        {t(
          pending.length > 0 ? "opening.nobody.accept" : isNobody ? "opening.nobody.other" : "opening.nobody.suspended",
        )}
      </p>
      {pending.length > 0 && <p>{t("opening.nobody.pending", { names: list(pending.map(nameOf)) })}</p>}
    </Dialog>
  );
}

export function useNobodyMayVote(): boolean {
  return !useRoundTable().roundTable.seats.some(({ delegation }) => delegation.mayVote);
}
