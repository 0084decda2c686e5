import { expect, it } from "@jest/globals";
import { requireOneOf } from "../../src/platform/graphql/input.js";
import { returnDomainErrors } from "../../src/platform/graphql/mutation.js";

it.each([
  [{ text: null, paragraphs: undefined }, "VALUE_MISSING", "Send either text or paragraphs."],
  [{ text: "", paragraphs: [] }, "VALUES_CONFLICT", "Send either text or paragraphs, not both."],
])("refuses %j where exactly one of the fields is needed", async (fields, errorReason, message) => {
  const result = await returnDomainErrors(async () => {
    requireOneOf(fields);
    return {};
  });
  expect(result).toMatchObject({ field: "text", errorReason, message });
});
