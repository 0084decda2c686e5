import { assertEnumType } from "graphql";
import { publishedSchema } from "./published-schema.js";

const values = assertEnumType(publishedSchema.getType("WebhookEventType")).getValues();

export const CHANGE_TYPES = values
  .filter(({ description }) => description!.endsWith("Only ids are sent."))
  .map(({ name }) => name);

export const PROCEEDING_TYPES = values.map(({ name }) => name).filter((name) => !CHANGE_TYPES.includes(name));
