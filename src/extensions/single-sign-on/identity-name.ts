import { requireOneOf, requireText } from "../../platform/graphql/input.js";
import { refuseInput } from "../../domain/refusals.js";

/** Names a person at the identity provider. */
export interface IdentityName {
  readonly subject: string | null;
  readonly email: string | null;
}

/** The limit of OpenID Connect for subjects. Email addresses are shorter. */
const MAXIMUM_LENGTH = 255;

/** Returns the values as they are stored. Throws `InvalidInput` unless there is either a subject or an email address. */
export function requireIdentityName({ subject, email }: Partial<IdentityName>): IdentityName {
  requireOneOf({ email, subject });
  if (subject != null) return { subject: requireText("subject", subject, MAXIMUM_LENGTH), email: null };
  const address = requireText("email", email!, MAXIMUM_LENGTH);
  if (!/^[^\s@<>,;]+@[^\s@<>,;]+$/.test(address))
    refuseInput("VALUE_INVALID", "email", "Send an email address such as name@example.org.");
  return { subject: null, email: normalEmail(address) };
}

/** Changes only A to Z to small letters. `toLowerCase` would also turn the Kelvin sign in somebody else's address into k. */
export function normalEmail(email: string): string {
  return email.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/** Whether a request names the identity of this link. */
export function namesLink(request: IdentityName, link: IdentityName): boolean {
  return request.subject === null ? request.email === link.email : request.subject === link.subject;
}
