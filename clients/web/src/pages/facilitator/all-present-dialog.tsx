import { FacilitatorMembersDocument } from "../../api/generated/facilitator.js";
import { FacilitatorCallAttendanceDocument } from "../../api/generated/facilitator-actions.js";
import { useAction } from "../../parts/action.js";
import { Dialog } from "../../parts/dialog.js";
import { Loading } from "../../parts/loading.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/use-query.js";
import { t } from "../../messages/messages.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { useReportChange } from "../../features/chair/undo.js";

/**
 * Records all delegations as present, for example after the chair has looked around. Those without members are left out:
 * nobody can be there for them.
 */
export function AllPresentDialog({ onClose }: { readonly onClose: () => void }) {
  const { roundTable } = useRoundTable();
  const record = useAction(FacilitatorCallAttendanceDocument);
  const [{ data, error }, refetch] = useQuery({
    query: FacilitatorMembersDocument,
    variables: { id: roundTable.id },
    requestPolicy: "network-only",
  });
  const members = new Set(
    data?.roundTable?.seats.flatMap(({ delegation }) =>
      delegation.delegates.some(({ withdrawnAt }) => withdrawnAt === null) ? [delegation.id] : [],
    ),
  );
  const absent = roundTable.seats.filter(({ isPresent, delegation }) => !isPresent && members.has(delegation.id));
  const report = useReportChange();
  const mark = (isPresent: boolean) => {
    const entries = absent.map(({ delegation }) => ({ delegationId: delegation.id, isPresent }));
    return record.run({ input: { roundTableId: roundTable.id, entries } });
  };
  const run = async (): Promise<void> => {
    if ((await mark(true))?.kind !== "done") return;
    report(t("allHere.done"), () => mark(false));
    onClose();
  };
  return (
    <Dialog
      title={t("allHere.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button
            type="button"
            className="button is-main"
            disabled={record.isBusy || absent.length === 0}
            onClick={() => void run()}
          >
            {t("allHere.send")}
          </button>
        </>
      }
    >
      {data ? <p>{t("allHere.explanation", { count: absent.length })}</p> : <Loading error={error} retry={refetch} />}
      <Problem message={record.problem} />
    </Dialog>
  );
}
