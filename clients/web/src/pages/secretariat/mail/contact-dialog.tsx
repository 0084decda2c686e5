import { type FormEvent, useId, useState } from "react";
import { SecretariatSetContactDocument } from "../../../api/generated/mail.js";
import type { Locale, SecretariatMailRecipientsQuery } from "../../../api/generated/types.js";
import { LOCALES, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { Select } from "../../../parts/forms/select.js";

type Conference = NonNullable<SecretariatMailRecipientsQuery["conference"]>;
export type Recipient = NonNullable<Conference["mailRecipients"]>["nodes"][number];

interface ContactDialogProps {
  readonly recipient: Recipient;
  readonly defaultLanguage: Locale;
  readonly onChanged: () => void;
  readonly onClose: () => void;
}

/** Sets, changes or removes the address of a person, and the language of the mails. */
export function ContactDialog({ recipient, defaultLanguage, onChanged, onClose }: ContactDialogProps) {
  const form = useId();
  const save = useAction(SecretariatSetContactDocument);
  const [typed, setTyped] = useState(recipient.address ?? "");
  const [language, setLanguage] = useState(recipient.language ?? defaultLanguage);
  const address = typed.trim() || null;
  const isChanged = address?.toLowerCase() !== recipient.address?.toLowerCase();
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    // An untouched address is left out, so that it does not replace what a colleague has corrected meanwhile.
    const input = {
      participationId: recipient.participation.id,
      language,
      ...(address !== recipient.address && { address }),
    };
    const outcome = await save.run({ input });
    onChanged();
    if (outcome?.kind === "done") onClose();
  };
  const actions = (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t("page.cancel")}
      </button>
      <button type="submit" form={form} className="button is-main" disabled={save.isBusy}>
        {t(address === null && isChanged ? "mail.remove" : "mail.save")}
      </button>
    </>
  );
  return (
    <Dialog
      title={t("mail.contactOf", { name: recipient.participation.displayName })}
      onClose={onClose}
      actions={actions}
    >
      <form id={form} className="desk-form" onSubmit={(event) => void submit(event)}>
        <label>
          {t("mail.address")}
          <input
            inputMode="email"
            dir="ltr"
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            required={recipient.address === null}
            value={typed}
            onChange={({ target }) => setTyped(target.value)}
          />
        </label>
        <Problem message={save.problem} />
        <label>
          {t("mail.language")}
          <Select
            value={language}
            options={LOCALES.map((value) => ({ value, label: t(`language.${value}`) }))}
            onChoose={(chosen) => setLanguage(chosen as Locale)}
          />
        </label>
        {isChanged && recipient.lastKind && <p className="notice is-warning">{t("mail.endsLinks")}</p>}
      </form>
    </Dialog>
  );
}
