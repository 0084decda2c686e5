import type { Locale } from "../../platform/graphql/locale.js";
import { MailKind } from "./mail.enums.js";
import type { Mailbox } from "./mail-settings.rules.js";
import { MAIL_TEXTS } from "./mail-texts.rules.js";

/** All that a mail says about the person and the conference. */
export interface MailFacts {
  readonly kind: MailKind;
  readonly language: Locale;
  readonly name: string;
  readonly address: string;
  readonly conferenceTitle: string;
  /** Empty if the conference has none. */
  readonly city: string;
  /** The first and the last day, such as 2019-04-09. */
  readonly startsOn: string;
  readonly endsOn: string;
  /** What the secretariat has added. */
  readonly note: string | null;
}

export interface Message {
  readonly to: Mailbox;
  readonly language: Locale;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  readonly link: string;
}

/** Writes a mail. The token follows the `#` of the link, which browsers send neither to a server nor in `Referer`. */
export function composeMail(facts: MailFacts, origin: string, token: string): Message {
  const { kind, language, address } = facts;
  const texts = MAIL_TEXTS[language];
  const tag = language.toLowerCase();
  const link = `${origin}/${tag}#invitation=${token}`;
  const name = oneLine(facts.name);
  const title = oneLine(facts.conferenceTitle);
  const placeAndDays = [oneLine(facts.city), daysOf(facts)].filter(Boolean);
  const note = (facts.note ?? "").split("\n").map(oneLine).filter(Boolean);
  const before = (show: (text: string) => string): string[] => [
    texts.greeting(show(name)),
    texts[kind].body(show(title)),
    ...(kind === MailKind.NEW_LINK ? [] : [placeAndDays.map(show).join(texts.comma)]),
    ...note.map(show),
    texts.open,
  ];
  const after = [texts.validity, texts.personal];
  const paragraphs = [
    ...before((text) => `<bdi>${escapeHtml(text)}</bdi>`),
    `<a href="${escapeHtml(link)}" dir="ltr">${escapeHtml(link)}</a>`,
    ...after,
  ];
  const attributes = `lang="${tag}" dir="${tag === "ar" ? "rtl" : "ltr"}"`;
  return {
    to: { name: forHeader(name), address },
    language,
    subject: texts[kind].subject(forHeader(title)),
    text: `${[...before((text) => text), link, ...after].join("\n\n")}\n`,
    html: `<!doctype html><html ${attributes}><body><div ${attributes}><p>${paragraphs.join("</p><p>")}</p></div></body></html>`,
    link,
  };
}

/** Such as 9–11 April 2019. */
function daysOf({ language, startsOn, endsOn }: MailFacts): string {
  const format = new Intl.DateTimeFormat(MAIL_TEXTS[language].tag, { dateStyle: "long", timeZone: "UTC" });
  return format.formatRange(new Date(startsOn), new Date(endsOn));
}

const oneLine = (text: string): string => text.replaceAll(/[\s\p{Cc}]+/gu, " ").trim();

/** Mail programs decode `=?…?=` in a header, and some do so twice. */
const forHeader = (text: string): string => text.replaceAll("=?", "= ?");

const escapeHtml = (text: string): string => text.replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
