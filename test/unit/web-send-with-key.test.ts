import { afterEach, expect, it, jest } from "@jest/globals";
import { forgetKey, sendWithKey } from "../../clients/web/src/api/send-with-key.js";

afterEach(() => void jest.useRealTimers());

/** Returns the key that is sent. Without `data`, the response is lost. */
async function keyOf(document: any, input: object = {}, data?: object): Promise<string | undefined> {
  const urql: any = { mutation: (_: unknown, variables: object) => ({ toPromise: () => ({ data, variables }) }) };
  const result: any = await sendWithKey(urql, document, { input }, true);
  return result.variables.input.idempotencyKey;
}

it("keeps the key until there is a response", async () => {
  const checkIn = {};
  const key = await keyOf(checkIn);
  expect(await keyOf(checkIn, {}, {})).toBe(key);
  expect(await keyOf(checkIn)).not.toBe(key);
});

it("takes a new key after another mutation, after a minute, and for another input", async () => {
  jest.useFakeTimers();
  const [checkIn, checkOut] = [{}, {}];
  const keys = [await keyOf(checkIn), await keyOf(checkOut), await keyOf(checkIn)];
  jest.advanceTimersByTime(60_000);
  keys.push(await keyOf(checkIn), await keyOf(checkIn, { roundTableId: "other" }));
  expect(new Set(keys).size).toBe(5);
});

it("leaves a given key, and an input that takes none", async () => {
  expect(await keyOf({}, { idempotencyKey: "own" })).toBe("own");
  expect(await keyOf({ takesNoKey: true })).toBeUndefined();
});

it("takes a new key once the page has shown the step", async () => {
  const focus = {};
  const key = await keyOf(focus);
  forgetKey({});
  expect(await keyOf(focus)).toBe(key);
  forgetKey();
  expect(await keyOf(focus)).not.toBe(key);
});
