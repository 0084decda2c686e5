import { useEffect, useState } from "react";
import type { SecretariatDeliveriesQuery } from "../../../api/generated/types.js";
import { SecretariatDeliveriesDocument, SecretariatRedeliverWebhookDocument } from "../../../api/generated/webhooks.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";

type Conference = NonNullable<SecretariatDeliveriesQuery["conference"]>;
type Delivery = NonNullable<Conference["webhooks"]>[number]["deliveries"]["nodes"][number];

/** Attempts, retries and their results belong to no round table and publish no events, so the log is queried repeatedly. */
const REFRESH_MS = 4_000;

/** The deliveries of a webhook, newest first, in pages. */
export function DeliveryLog({
  conferenceId,
  webhookId,
}: {
  readonly conferenceId: string;
  readonly webhookId: string;
}) {
  const [cursors, setCursors] = useState<readonly (string | null)[]>([]);
  const [{ data, error }, execute] = useQuery({
    query: SecretariatDeliveriesDocument,
    variables: { id: conferenceId, webhookId, after: cursors.at(-1) ?? null },
    requestPolicy: "cache-and-network",
  });
  useEffect(() => {
    const timer = setInterval(() => document.hidden || execute({ requestPolicy: "network-only" }), REFRESH_MS);
    return () => clearInterval(timer);
  }, [execute]);
  if (!data) return <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />;
  const page = data.conference?.webhooks?.[0]?.deliveries;
  if (!page) return <p className="quiet">{t("refusal.NOT_FOUND")}</p>;
  const { hasNextPage, endCursor } = page.pageInfo;
  return (
    <>
      {page.nodes.length === 0 && <p className="quiet">{t("webhooks.emptyLog")}</p>}
      <ul>
        {page.nodes.map((delivery) => (
          <DeliveryRow key={delivery.id} delivery={delivery} />
        ))}
      </ul>
      <p className="row-of-buttons">
        {cursors.length > 0 && (
          <button type="button" className="button is-small" onClick={() => setCursors(cursors.slice(0, -1))}>
            {t("webhooks.newer")}
          </button>
        )}
        {hasNextPage && (
          <button type="button" className="button is-small" onClick={() => setCursors([...cursors, endCursor])}>
            {t("webhooks.older")}
          </button>
        )}
      </p>
    </>
  );
}

function DeliveryRow({ delivery }: { readonly delivery: Delivery }) {
  const { id, eventType, createdAt, state, attemptCount, nextAttemptAt, responseStatus, failure, payload } = delivery;
  const times = useTimes();
  const redeliver = useAction(SecretariatRedeliverWebhookDocument);
  const details = [
    times.moment(createdAt),
    t("webhooks.attempts", { count: attemptCount }),
    responseStatus !== null && t("webhooks.status", { status: responseStatus }),
    failure && enumLabel("webhookFailure", failure),
    nextAttemptAt && t("webhooks.nextAttempt", { at: times.moment(nextAttemptAt) }),
  ];
  return (
    <li className="webhook-delivery">
      <div>
        <p id={id}>
          {enumLabel("webhookEvent", eventType)}{" "}
          <span className="state-mark" data-delivery={state}>
            {enumLabel("webhookDelivery", state)}
          </span>
        </p>
        <p className="small quiet">{details.filter(Boolean).join(" · ")}</p>
        <details>
          <summary>{t("webhooks.payload")}</summary>
          <pre className="small" dir="ltr">{`${id}\n\n${JSON.stringify(JSON.parse(payload), null, 2)}`}</pre>
        </details>
        <Problem message={redeliver.problem} />
      </div>
      <button
        type="button"
        className="button is-small"
        aria-describedby={id}
        onClick={() => void redeliver.run({ input: { deliveryId: id } })}
      >
        {t("webhooks.redeliver")}
      </button>
    </li>
  );
}
