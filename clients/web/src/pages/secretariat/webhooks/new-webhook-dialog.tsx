import { type FormEvent, useId, useRef, useState } from "react";
import type { WebhookEventType } from "../../../api/generated/types.js";
import { SecretariatCreateWebhookDocument } from "../../../api/generated/webhooks.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { EVENT_GROUPS } from "./event-groups.js";

const EVENT_TYPES: readonly WebhookEventType[] = EVENT_GROUPS.flatMap(({ types }) => types);

interface NewWebhookProps {
  readonly conferenceId: string;
  readonly reload: () => void;
  readonly onClose: () => void;
}

/** Creates a webhook, then shows its secret. The secret cannot be shown again later. */
export function NewWebhookDialog({ conferenceId, reload, onClose }: NewWebhookProps) {
  const form = useId();
  const urlLabel = useRef<HTMLLabelElement>(null);
  const create = useAction(SecretariatCreateWebhookDocument);
  const [url, setUrl] = useState("");
  const [eventTypes, setEventTypes] = useState<WebhookEventType[]>(["DECISION_DECLARED", "BALLOT_ANNULLED"]);
  const [secret, setSecret] = useState<string | null>(null);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const outcome = await create.run({ input: { conferenceId, url, eventTypes, idempotencyKey: create.key() } });
    if (outcome?.kind === "done") setSecret(outcome.success.secret);
    else urlLabel.current?.scrollIntoView(); // the problem stands below it, and the list of events is long
    reload();
  };
  const choose = (type: WebhookEventType, isChosen: boolean): void =>
    setEventTypes(EVENT_TYPES.filter((one) => (one === type ? isChosen : eventTypes.includes(one))));
  if (secret) return <SecretDialog secret={secret} onClose={onClose} />;
  const actions = (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t("page.cancel")}
      </button>
      <button type="submit" form={form} className="button is-main" disabled={create.isBusy}>
        {t("webhooks.create")}
      </button>
    </>
  );
  return (
    <Dialog title={t("webhooks.add")} onClose={onClose} actions={actions} wide>
      <form id={form} className="webhook-form" onSubmit={(event) => void submit(event)}>
        <label ref={urlLabel}>
          <span>{t("webhooks.url")}</span>
          <input type="url" dir="ltr" required value={url} onChange={({ target }) => setUrl(target.value)} />
        </label>
        <Problem message={create.problem} />
        <p className="notice is-warning">{t("webhooks.audience")}</p>
        <fieldset>
          <legend>{t("webhooks.events")}</legend>
          {EVENT_GROUPS.map(({ title, types }) => (
            <fieldset key={title}>
              <legend>{t(title)}</legend>
              {types.map((type) => (
                <label key={type} className="tick">
                  <input
                    type="checkbox"
                    required={eventTypes.length === 0}
                    checked={eventTypes.includes(type)}
                    onChange={({ target }) => choose(type, target.checked)}
                  />
                  {enumLabel("webhookEvent", type)}
                </label>
              ))}
            </fieldset>
          ))}
        </fieldset>
      </form>
    </Dialog>
  );
}

function SecretDialog({ secret, onClose }: { readonly secret: string; readonly onClose: () => void }) {
  // The first button gets the focus. A second press of Enter must not close the dialog.
  const actions = (
    <>
      <CopyButton text={secret} />
      <button type="button" className="button" onClick={onClose}>
        {t("page.close")}
      </button>
    </>
  );
  return (
    <Dialog title={t("webhooks.secret")} onClose={onClose} actions={actions}>
      <p>{t("webhooks.secretOnce")}</p>
      <p className="secret-link" dir="ltr">
        {secret}
      </p>
    </Dialog>
  );
}
