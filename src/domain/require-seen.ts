/** No step lands on words or on a state that its sender never saw. Each input that names what was seen is checked here. */
import { isDeepStrictEqual } from "node:util";
import { InvalidState, StaleVersion } from "../platform/graphql/domain-errors.js";
import { refuse } from "../platform/kernel/refusal.js";
import { type ErrorReason, REASONS } from "./error-reason.enums.js";

/** A field of an input that names what the sender saw. */
export interface Guard {
  readonly field: string;
  readonly sent: unknown;
  /** What an optional field means if it is left out: the first wording, or that nothing stood there. */
  readonly ifOmitted?: unknown;
  /** The message shows it, so the viewer must be allowed to read it. */
  readonly current: unknown;
  /** The refusal is an `InvalidState`, or with a version a `StaleVersion`. */
  readonly refusal: { readonly reason: ErrorReason; readonly state: string } | { readonly version: number };
  readonly objects?: readonly { readonly id: string }[];
}

/** The most characters of a value that a message quotes. */
const MOST_QUOTED = 300;

/** Refuses unless each guard names what stands there now. The refusal names all fields to send, with their values. */
export function requireSeen(...guards: readonly Guard[]): void {
  const unseen = guards.filter(({ sent, ifOmitted, current }) => !isDeepStrictEqual(sent ?? ifOmitted, current));
  if (!unseen[0]) return;
  const { refusal, objects } = unseen[0];
  const cause = REASONS["reason" in refusal ? refusal.reason : "STALE_VERSION"];
  const message = `${cause} Read it again, then send ${unseen.map(fieldToSend).join(" and ")}.`;
  if ("reason" in refusal) refuse(new InvalidState(refusal.reason, refusal.state, message), objects);
  refuse(Object.assign(new StaleVersion(refusal.version), { message }), objects);
}

/** `requireSeen()` for `expectedVersion`. */
export function requireVersion(sent: number | null | undefined, version: number, objects: Guard["objects"] = []): void {
  requireSeen({ field: "expectedVersion", sent, ifOmitted: 1, current: version, refusal: { version }, objects });
}

/**
 * `requireSeen()` for what a delegation has said before, which a late request must not replace. Whoever leaves the field out
 * replaces whatever stands there; null names that nothing did.
 */
export function requireReplaces(field: string, sent: unknown, current: unknown): void {
  const refusal = { reason: "ANSWER_CHANGED", state: "CHANGED" } as const;
  if (sent !== undefined) requireSeen({ field, sent, ifOmitted: null, current, refusal });
}

function fieldToSend({ field, current }: Guard): string {
  const value = JSON.stringify(current);
  return value.length > MOST_QUOTED ? `its present words as \`${field}\`` : `\`${field}: ${value}\``;
}
