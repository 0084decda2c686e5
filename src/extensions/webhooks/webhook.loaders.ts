import { And, LessThan, MoreThan } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { type Page, type PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";

export const webhookById = rowBy(Webhook, "id");
export const deliveryById = rowBy(WebhookDelivery, "id");
export const webhooksOf = rowsBy(Webhook, "conferenceId", { orderBy: "id" });

/** Loads a page of deliveries, newest first. Unlike `loadPage()` it uses one statement, because rows can be deleted at any time. */
export async function loadDeliveries(
  reader: Reader,
  webhookId: string,
  args: PageArgs,
): Promise<Page<WebhookDelivery>> {
  const request = pageRequest(args, "deliveries", (key) => /^\d{1,9}$/.test(key));
  const { after, before, fromEnd, limit } = request;
  const rows = await reader.read((tx) =>
    tx.find(WebhookDelivery, {
      where: { webhookId, number: And(MoreThan(Number(before ?? 0)), LessThan(Number(after ?? 1e9))) },
      order: { number: fromEnd ? "ASC" : "DESC" },
      take: limit,
    }),
  );
  const count = () => reader.read((tx) => tx.countBy(WebhookDelivery, { webhookId }));
  return pageOf(rows, request, ({ number }) => String(number), count);
}
