import { useState } from "react";
import { PeopleAddSecondPersonDocument, PeopleIssueCodeDocument } from "../../../api/generated/people.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { usePublicOrigin } from "../../../features/joining/use-public-origin.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Qr } from "../../../parts/qr-code.js";
import { signInLink } from "../../../parts/routes.js";

/** Offers a chair who belongs to the secretariat, and so may be alone, to add the second person that a step needs. */
export function AddSecondPerson() {
  const { myParticipation } = useRoundTable().roundTable.conference;
  const open = useOpening()(SecondPersonDialog, {});
  if (!myParticipation?.isSecretariat) return null;
  return (
    <button type="button" className="button is-small is-plain" onClick={open}>
      {t("steps.addSecondPerson")}
    </button>
  );
}

function SecondPersonDialog({ onClose }: Closable) {
  const conferenceId = useRoundTable().roundTable.conference.id;
  const [add, issue] = [useAction(PeopleAddSecondPersonDocument), useAction(PeopleIssueCodeDocument)];
  const [name, setName] = useState("");
  const [addedId, setAddedId] = useState<string | null>(null);
  const [code, setCode] = useState<string | null>(null);
  const addPerson = async (): Promise<string | null> => {
    const outcome = await add.run({ input: { conferenceId, name, isSecretariat: true, idempotencyKey: add.key() } });
    return outcome?.kind === "done" ? outcome.success.participation.id : null;
  };
  // If only the code has failed, the next attempt adds nobody.
  const send = async (): Promise<null> => {
    const participationId = addedId ?? (await addPerson());
    if (!participationId) return null;
    setAddedId(participationId);
    const outcome = await issue.run({ input: { participationId } });
    if (outcome?.kind === "done") setCode(outcome.success.accessCode);
    return null;
  };
  if (code) return <CodeDialog name={name.trim()} code={code} onClose={onClose} />;
  return (
    <FormDialog
      title={t("secondPerson.title")}
      label={t("staff.addSend")}
      action={{ isBusy: add.isBusy || issue.isBusy, problem: add.problem ?? issue.problem }}
      onSend={send}
      onClose={onClose}
    >
      <p>{t("secondPerson.words")}</p>
      <label>
        {t("people.name")}
        <LimitedInput
          limit={200}
          required
          readOnly={addedId !== null}
          dir="auto"
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      </label>
    </FormDialog>
  );
}

function CodeDialog({ name, code, onClose }: Closable & { readonly name: string; readonly code: string }) {
  const link = signInLink(code, `/table/${useRoundTable().roundTable.id}`, usePublicOrigin());
  return (
    <PlainDialog title={t("secondPerson.codeTitle", { name })} onClose={onClose}>
      <div className="form second-person">
        <p>{t("secondPerson.codeWords")}</p>
        <Qr text={link} label={t("secondPerson.codeTitle", { name })} />
        {/* A field takes the focus. On the button, a second Enter would close the dialog and lose the code. */}
        <label>
          {t("secondPerson.link")}
          <input readOnly dir="ltr" value={link} />
        </label>
        <p>
          <CopyButton text={link} />
        </p>
      </div>
    </PlainDialog>
  );
}
