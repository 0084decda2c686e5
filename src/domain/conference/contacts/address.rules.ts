import { domainToASCII } from "node:url";
import { withoutInvisible } from "../../../platform/kernel/text.js";

/** What to tell somebody whose text `readAddress` does not accept. */
export const ADDRESS_PROBLEM =
  "This is not one e-mail address. Write exactly one, such as name@example.org. Accents and non-Latin letters before the @ are not supported.";

/** The limits of RFC 5321. */
const MAXIMUM_LENGTH = 254;
const MAXIMUM_MAILBOX_LENGTH = 64;
/** With a name before the address. */
const MAXIMUM_TEXT_LENGTH = 500;

const LINE_BREAK_OR_CONTROL = /(?!\t)[\p{Cc}\u2028\u2029]/u;
const WITH_NAME = /^([^<>]*)<([^<>]*)>$/;
/** Without `%` and `!`, with which some mail servers route a mail to another address. */
const MAILBOX = /^[\w#$&'*+/=?^`{|}~-]+(\.[\w#$&'*+/=?^`{|}~-]+)*$/;
const TYPED_DOMAIN = /^[\p{L}\p{M}\p{N}.-]+$/u;
const DOMAIN = /^([a-z\d]([a-z\d-]{0,61}[a-z\d])?\.)+[a-z][a-z\d-]{0,61}[a-z\d]$/;

/**
 * Returns the e-mail address in a text as it is stored; null unless the text is exactly one address. Accepts spaces around it,
 * `mailto:`, `Name <address>` and a separator at the end. The domain becomes lower case and ASCII.
 */
export function readAddress(text: string): string | null {
  if (text.length > MAXIMUM_TEXT_LENGTH || LINE_BREAK_OR_CONTROL.test(text)) return null;
  const entry = withoutInvisible(text).trim().replace(/[,;]$/, "").trim();
  const [, name = "", inner = entry] = WITH_NAME.exec(entry) ?? [];
  const typed = inner.trim().replace(/^mailto:\s*/i, "");
  // Mail programs repeat the address as the name. Any other address there makes it a list.
  if (name.toLowerCase().replace(typed.toLowerCase(), "").includes("@")) return null;
  const [mailbox = "", typedDomain = "", ...others] = typed.split("@");
  if (others.length > 0 || mailbox.length > MAXIMUM_MAILBOX_LENGTH) return null;
  if (!MAILBOX.test(mailbox) || mailbox.includes("=?") || !TYPED_DOMAIN.test(typedDomain)) return null;
  const domain = domainToASCII(typedDomain);
  const address = `${mailbox}@${domain}`;
  return DOMAIN.test(domain) && address.length <= MAXIMUM_LENGTH ? address : null;
}

/** Capitals do not matter, as at nearly all mail servers. */
export function isSameAddress(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}
