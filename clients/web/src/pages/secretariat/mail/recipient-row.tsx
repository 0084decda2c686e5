import { SecretariatSendInvitationsDocument } from "../../../api/generated/mail.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { ContactDialog, type Recipient } from "./contact-dialog.js";
import { useInvitationNote } from "./invitation-note.js";

interface RecipientRowProps {
  readonly conferenceId: string;
  readonly recipient: Recipient;
  readonly hasMail: boolean;
  readonly defaultLanguage: Locale;
  readonly onChanged: () => void;
}

export function RecipientRow({ conferenceId, recipient, hasMail, defaultLanguage, onChanged }: RecipientRowProps) {
  const { participation, delegation, address, language, status } = recipient;
  const openDialog = useDialogs();
  const invite = useAction(SecretariatSendInvitationsDocument);
  const { text: note } = useInvitationNote(conferenceId);
  const send = (): void => {
    const input = { conferenceId, participationIds: [participation.id], note, idempotencyKey: invite.key() };
    void invite.run({ input }).then(onChanged);
  };
  const edit = (): void =>
    openDialog((close) => (
      <ContactDialog recipient={recipient} defaultLanguage={defaultLanguage} onChanged={onChanged} onClose={close} />
    ));
  const name = <span className="unseen"> {participation.displayName}</span>;
  return (
    <li>
      <div>
        <bdi>{participation.displayName}</bdi>
        {delegation && <p className="small quiet">{nameOf(delegation)}</p>}
      </div>
      <div>
        {address && <bdi dir="ltr">{address}</bdi>}
        {address && <p className="small quiet">{t(`language.${language ?? defaultLanguage}`)}</p>}
        {recipient.isAddressShared && <p className="small mail-shared">{t("mail.shared")}</p>}
      </div>
      <div>
        <span className="state-mark" data-recipient={status}>
          {t(`mail.status.${status}`)}
        </span>
        {["WAITING", "DELIVERED", "FAILED"].includes(status) && <LastMail recipient={recipient} />}
        <Problem message={invite.problem} />
      </div>
      <div className="desk-buttons">
        {hasMail && address && status !== "LEFT" && (
          <button type="button" className="button is-small" disabled={invite.isBusy} onClick={send}>
            {t(status === "NOT_INVITED" ? "mail.invite" : "mail.inviteAgain")}
            {name}
          </button>
        )}
        {(address || status !== "LEFT") && (
          <button type="button" className="button is-small" onClick={edit}>
            {t(address ? "mail.change" : "mail.add")}
            {name}
          </button>
        )}
      </div>
    </li>
  );
}

function LastMail({ recipient }: { readonly recipient: Recipient }) {
  const { lastKind, lastAttemptAt, nextAttemptAt, failure, reply } = recipient;
  const times = useTimes();
  const details = [
    t(lastKind === "REMINDER" ? "mail.reminder" : "mail.invitation"),
    lastAttemptAt && times.moment(lastAttemptAt),
    failure && t(`mail.failure.${failure}`),
    failure && nextAttemptAt && t("mail.nextAttempt", { at: times.moment(nextAttemptAt) }),
  ];
  return (
    <>
      <p className="small quiet">{details.filter(Boolean).join(" · ")}</p>
      {reply && (
        <p className="small">
          <bdi>{reply}</bdi>
        </p>
      )}
    </>
  );
}
