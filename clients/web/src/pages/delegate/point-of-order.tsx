import { useEffect } from "react";
import { DelegateWithdrawRequestDocument } from "../../api/generated/delegate.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { announceNow } from "../../parts/announcer.js";
import { Problem } from "../../parts/problem.js";

/** The delegation's point of order. It lasts until the chair rules, who may be in another room, so it covers nothing. */
export function PointOfOrder({ id }: { readonly id: string }) {
  const withdraw = useAction(DelegateWithdrawRequestDocument);
  useEffect(() => announceNow(t("delegate.floor.yours")), []);
  return (
    <section className="notice own-request" aria-labelledby="point-of-order">
      <div>
        <h2 id="point-of-order">{t("delegate.floor.yours")}</h2>
        <p className="small">{t("delegate.floor.pointWaits")}</p>
        <Problem message={withdraw.problem} />
      </div>
      <button
        type="button"
        className="button is-small"
        aria-disabled={withdraw.isBusy}
        onClick={() => void withdraw.run({ input: { interventionId: id } })}
      >
        {t("delegate.floor.takeBack")}
      </button>
    </section>
  );
}
