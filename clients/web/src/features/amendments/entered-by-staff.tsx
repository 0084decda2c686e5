import { useState } from "react";
import { DelegateDisownAmendmentDocument } from "../../api/generated/disowning.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { nameOf } from "../../parts/names.js";
import type { Text } from "../delegation/text-query.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";

type Amendment = Pick<
  Text["amendments"][number],
  "id" | "isEnteredByStaff" | "enteredBy" | "disownedAt" | "proposedBy"
> & { readonly proposal: OwnWords | null };

interface OwnWords {
  readonly locale: string;
  readonly text: string;
  /** Missing where the page shows the wording itself. */
  readonly amendment?: { readonly text: string | null } | null;
}

/** Says that staff typed or worded an amendment for a delegation. That delegation can answer that it has not proposed it. */
export function EnteredByStaff({ amendment, viewer }: { readonly amendment: Amendment; readonly viewer: Viewer }) {
  const disown = useAction(DelegateDisownAmendmentDocument);
  const [isAsking, ask] = useState(false);
  const { id, isEnteredByStaff, enteredBy, disownedAt, proposedBy, proposal } = amendment;
  const name = nameOf(proposedBy);
  if (!isEnteredByStaff) return null;
  if (disownedAt) return <p className="small quiet">{t("entered.disowned", { name })}</p>;
  if (isAsking)
    return (
      <Confirmation
        label={t("entered.disown")}
        action={disown}
        onCancel={() => ask(false)}
        onConfirm={() => void disown.run({ input: { amendmentId: id } })}
      >
        {t("entered.disown.sure")}
      </Confirmation>
    );
  const isOwn = proposedBy.id === viewer.delegation.id;
  return (
    <>
      {isOwn && proposal && (
        <Words label={t("entered.ownWords")} text={proposal.text} lang={proposal.locale.toLowerCase()} />
      )}
      {isOwn && proposal?.amendment?.text && <Words label={t("entered.wording")} text={proposal.amendment.text} />}
      <p className="small quiet">
        {enteredBy
          ? t(proposal ? "entered.worded" : "entered.by", { name, person: enteredBy })
          : t("entered.byStaff", { name })}{" "}
        {isOwn && maySpeakForDelegation(viewer) && (
          <button type="button" className="button is-small" onClick={() => ask(true)}>
            {t("entered.disown")}
          </button>
        )}
      </p>
    </>
  );
}

const Words = ({ label, text, lang }: { readonly label: string; readonly text: string; readonly lang?: string }) => (
  <div className="small quiet">
    <b>{label}</b>
    <p dir="auto" lang={lang}>
      {text}
    </p>
  </div>
);
