/** The usual ways to refuse a mutation. `objects`: what stands in the way. Other domain errors go to `refuse()`. */
import { InvalidInput, InvalidState, NotEntitled } from "../platform/graphql/domain-errors.js";
import { refuse } from "../platform/kernel/refusal.js";
import { type ErrorReason, REASONS } from "./error-reason.enums.js";
import type { Sentence } from "../platform/kernel/sentence.js";

type Objects = readonly { readonly id: string }[];

/** The viewer may not do this. Without a message, the description of the reason is used. */
export function refuseViewer(reason: ErrorReason, message: string = REASONS[reason], objects?: Objects): never {
  return refuse(new NotEntitled(reason, message), objects);
}

/** The current state does not allow this. `subject`: the state, or the object that has it and so stands in the way. */
export function refuseState(
  reason: ErrorReason,
  subject: string | { readonly id: string; readonly state: string },
  message: string,
  objects?: Objects,
): never {
  if (typeof subject === "string") return refuse(new InvalidState(reason, subject, message), objects);
  return refuse(new InvalidState(reason, subject.state, message), objects ?? [subject]);
}

/** Refuses if `count` things leave no room for another one. `{quota}` in the message stands for the quota. */
export function requireRoom(reason: ErrorReason, count: number, quota: number, message: string): void {
  if (count >= quota) refuseState(reason, "FULL", message.replace("{quota}", String(quota)));
}

/** A value fails a check of the conference file. `message`: for programs, if it is not the English sentence. */
export function refuseValue(field: string, sentence: Sentence, message = sentence.en): never {
  const error = new InvalidInput("VALUE_INVALID", field, message);
  error.localizedMessage = sentence;
  return refuse(error);
}

/** A field of the input is not valid. */
export function refuseInput(reason: ErrorReason, field: string, message: string, objects?: Objects): never {
  return refuse(new InvalidInput(reason, field, message), objects);
}
