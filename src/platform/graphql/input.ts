import { isUuid } from "../kernel/ids.js";
import { Refusal } from "../kernel/refusal.js";
import { normalizeText, textFault, textProblem } from "../kernel/text.js";
import { RequestError } from "./errors.js";
import { InvalidInput, NotFound } from "./domain-errors.js";

/** Rejects an argument of a query. Queries have no result union, so this throws a request error. */
export function rejectArgument(argument: string, message: string): never {
  throw new RequestError("BAD_USER_INPUT", `${argument}: ${message}`);
}

/** Throws `InvalidInput`, which names the first field, unless exactly one of two optional input fields has a value. */
export function requireOneOf(fields: Readonly<Record<string, unknown>>): void {
  const names = Object.keys(fields);
  const given = names.filter((name) => fields[name] != null);
  if (given.length === 1) return;
  const choice = `Send either ${names.join(" or ")}`;
  if (given.length === 0) throw new Refusal(new InvalidInput("VALUE_MISSING", names[0]!, `${choice}.`));
  throw new Refusal(new InvalidInput("VALUES_CONFLICT", names[0]!, `${choice}, not both.`));
}

/** Throws `InvalidInput` with this message if a list in the input contains a value twice. */
export function requireDistinct(field: string, values: readonly string[], message: string): void {
  if (new Set(values).size < values.length) throw new Refusal(new InvalidInput("VALUE_REPEATED", field, message));
}

/** Returns the text as it is stored. Throws `InvalidInput` if it is not allowed. `maximum` counts code points. */
export function requireText(field: string, value: string, maximum: number): string {
  const text = normalizeText(value); // can have more characters than the value
  const fault = textFault(text, maximum, value);
  if (!fault) return text;
  const reason = fault.characterLimit || fault.character ? "VALUE_INVALID" : "VALUE_MISSING";
  throw new Refusal(new InvalidInput(reason, field, fault.sentence.en, fault));
}

/** Returns the id in lower case. Throws `NotFound` if it is not a UUID, as for an unknown id. */
export function requireId(id: string): string {
  if (!isUuid(id)) throw new Refusal(new NotFound());
  return id.toLowerCase();
}

/** Returns the idempotency key. Throws `InvalidInput` if it is empty or longer than 100 characters. */
export function requireIdempotencyKey(value: string | null | undefined): string | null {
  if (value == null) return null;
  const problem = textProblem(value, 100);
  if (problem) throw new Refusal(new InvalidInput("VALUE_INVALID", "idempotencyKey", problem));
  return value;
}

/** Like `requireId`, for a field that may be absent. */
export function optionalId(id: string | null | undefined): string | null {
  return id == null ? null : requireId(id);
}
