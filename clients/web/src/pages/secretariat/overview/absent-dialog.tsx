import { Link } from "wouter";
import { SecretariatSeatsDocument } from "../../../api/generated/secretariat.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf, sortByName } from "../../../parts/names.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { locale, t } from "../../../messages/messages.js";

interface AbsentDialogProps {
  readonly roundTableId: string;
  readonly name: string;
  readonly onClose: () => void;
}

/** The delegations that are absent from a round table. The list follows check-ins. */
export function AbsentDialog({ roundTableId, name, onClose }: AbsentDialogProps) {
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatSeatsDocument,
    variables: { id: roundTableId, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const absent = data?.roundTable?.seats.filter(({ isPresent }) => !isPresent);
  return (
    <Dialog
      wide
      title={t("absent.title", { table: name })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.close")}
          </button>
          <Link className="button" href={`/table/${roundTableId}`}>
            {t("absent.record")}
          </Link>
        </>
      }
    >
      {absent ? (
        <ul className="absent-names">
          {sortByName(absent, ({ delegation }) => delegation).map(({ id, delegation }) => (
            <li key={id} dir="auto">
              {nameOf(delegation)}
            </li>
          ))}
        </ul>
      ) : (
        <Loading error={error} retry={refetch} />
      )}
    </Dialog>
  );
}
