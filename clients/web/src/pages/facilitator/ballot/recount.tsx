import { useState } from "react";
import { FacilitatorRecountDocument } from "../../../api/generated/facilitator.js";
import { t } from "../../../messages/messages.js";
import { useQuery } from "../../../parts/requests/use-query.js";

/** Counts the votes again on request, with an independent implementation. */
export function Recount({ ballotId }: { readonly ballotId: string }) {
  const [isRequested, setRequested] = useState(false);
  const [{ data, fetching }] = useQuery({
    query: FacilitatorRecountDocument,
    variables: { id: ballotId },
    pause: !isRequested,
    requestPolicy: "network-only",
  });
  const recount = data?.ballot?.decision?.recount;
  return (
    <div role="status">
      {!isRequested && (
        <button type="button" className="button is-small" onClick={() => setRequested(true)}>
          {t("proof.recount")}
        </button>
      )}
      {fetching && t("proof.recounting")}
      {recount && (
        <p className={recount.isConsistent ? "notice is-good" : "notice is-wrong"}>
          {recount.isConsistent ? t("proof.agrees") : t("proof.differs", { findings: recount.findings.length })}
          {recount.findings.map(({ check, expected, found }) => (
            <span key={check} className="number" dir="ltr">
              {" "}
              {check}: {expected} / {found}
            </span>
          ))}
        </p>
      )}
    </div>
  );
}
