/**
 * Returns a new idempotency key, to be reused for all retries of one action. `crypto.randomUUID` does not exist on
 * pages served over plain HTTP.
 */
export const idempotencyKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** The secret of a device: 32 random bytes in hexadecimal. */
export const newSecret = (): string => idempotencyKey() + idempotencyKey();
