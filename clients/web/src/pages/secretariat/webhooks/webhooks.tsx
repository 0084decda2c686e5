import "./webhooks.css";
import { useState } from "react";
import type { WebhookEventType } from "../../../api/generated/types.js";
import { SecretariatDeleteWebhookDocument, SecretariatWebhooksDocument } from "../../../api/generated/webhooks.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { Empty } from "../../../parts/empty.js";
import { DeliveryLog } from "./delivery-log.js";
import { NewWebhookDialog } from "./new-webhook-dialog.js";

/** The webhooks of a conference, on the secretariat page. */
export function Webhooks({ id }: { readonly id: string }) {
  const openDialog = useDialogs();
  const [{ data, error }, execute] = useQuery({
    query: SecretariatWebhooksDocument,
    variables: { id },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  if (!data?.conference?.webhooks) return <LoadingContent error={error} retry={reload} />;
  const { allowsWebhooks, webhooks } = data.conference;
  const add = (): void => openDialog((close) => <NewWebhookDialog conferenceId={id} reload={reload} onClose={close} />);
  return (
    <>
      <h1>{t("desk.webhooks")}</h1>
      <p>{t("webhooks.about")}</p>
      {allowsWebhooks ? (
        <button type="button" className="button is-main" onClick={add}>
          {t("webhooks.add")}
        </button>
      ) : (
        <p className="notice is-warning">{t("webhooks.off")}</p>
      )}
      {webhooks.length === 0 && <Empty title={t("webhooks.none")}>{t("webhooks.noneWords")}</Empty>}
      {webhooks.map((webhook) => (
        <WebhookPanel key={webhook.id} conferenceId={id} webhook={webhook} reload={reload} />
      ))}
    </>
  );
}

interface WebhookPanelProps {
  readonly conferenceId: string;
  readonly webhook: { readonly id: string; readonly url: string; readonly eventTypes: readonly WebhookEventType[] };
  readonly reload: () => void;
}

function WebhookPanel({ conferenceId, webhook: { id, url, eventTypes }, reload }: WebhookPanelProps) {
  const [isAsking, setAsking] = useState(false);
  const remove = useAction(SecretariatDeleteWebhookDocument);
  return (
    <section className="panel webhook">
      <h2>
        <bdi dir="ltr">{url}</bdi>
      </h2>
      <p className="quiet">{eventTypes.map((type) => enumLabel("webhookEvent", type)).join(" · ")}</p>
      <button type="button" className="button is-small" aria-expanded={isAsking} onClick={() => setAsking(!isAsking)}>
        {t("webhooks.delete")}
      </button>
      {isAsking && (
        <Confirmation
          label={t("webhooks.confirmDelete")}
          action={remove}
          onCancel={() => setAsking(false)}
          onConfirm={() => void remove.run({ input: { webhookId: id } }).then(reload)}
        >
          {t("webhooks.deleteWarning")}
        </Confirmation>
      )}
      <h3>{t("webhooks.log")}</h3>
      <DeliveryLog conferenceId={conferenceId} webhookId={id} />
    </section>
  );
}
