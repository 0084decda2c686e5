import { useState } from "react";
import { SecretariatCreateApiTokenDocument } from "../../../api/generated/api-tokens.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Problem } from "../../../parts/problem.js";

const SCOPES = [
  "COMMENTS",
  "IDEAS",
  "TRANSLATIONS",
  "MACHINE_TRANSLATION",
  "PROGRAMME",
  "DELEGATES",
  "STRUCTURE",
  "ANNOUNCEMENTS",
] as const;
const DAY = 86_400_000;

interface NewTokenProps {
  readonly conferenceId: string;
  /** Also called without a response, because the server may have created the token. */
  readonly onSent: () => void;
}

/** The form for a new API token, and then the token until the user has stored it. */
export function NewToken({ conferenceId, onSent }: NewTokenProps) {
  const create = useAction(SecretariatCreateApiTokenDocument);
  const [token, setToken] = useState<string | null>(null);
  const send = async (form: FormData): Promise<void> => {
    const expiresAt = new Date(Date.now() + Number(form.get("days")) * DAY).toISOString();
    const scopes = SCOPES.filter((scope) => form.has(scope));
    const outcome = await create.run({ input: { conferenceId, name: form.get("name") as string, scopes, expiresAt } });
    if (outcome?.kind === "done") setToken(outcome.success.token);
    onSent();
  };
  if (token) return <CreatedToken token={token} onStored={() => setToken(null)} />;
  return (
    <form
      className="panel desk-form"
      onSubmit={(event) => {
        event.preventDefault();
        void send(new FormData(event.currentTarget));
      }}
    >
      <label className="search">
        {t("token.name")}
        <LimitedInput type="text" name="name" required limit={100} dir="auto" autoComplete="off" />
      </label>
      <label className="search">
        {t("token.days")}
        <input type="number" name="days" required min={1} max={365} defaultValue={14} />
      </label>
      <fieldset>
        <legend>{t("token.scopes")}</legend>
        {SCOPES.map((scope) => (
          <label key={scope} className="radio">
            <input type="checkbox" name={scope} />
            {t(`token.scope.${scope}`)}
          </label>
        ))}
      </fieldset>
      <Problem message={create.problem} />
      <button type="submit" className="button is-main" disabled={create.isBusy}>
        {t("token.create")}
      </button>
    </form>
  );
}

function CreatedToken({ token, onStored }: { readonly token: string; readonly onStored: () => void }) {
  return (
    <div className="panel desk-part">
      <p role="alert">{t("token.once")}</p>
      <p className="secret-link" dir="ltr">
        {token}
      </p>
      <p className="desk-buttons">
        <CopyButton text={token} label={t("token.copy")} />
        <button type="button" className="button is-small" onClick={onStored}>
          {t("token.stored")}
        </button>
      </p>
    </div>
  );
}
