import "./badges.css";
import { useState } from "react";
import { type Language, t } from "../../../messages/messages.js";
import { type Translator, useTranslators } from "../../../messages/use-translators.js";
import { isLoopback } from "../../../features/joining/address.js";
import { signInLink } from "../../../parts/routes.js";
import { LeaveWarning } from "./leave-warning.js";
import { Qr } from "../../../parts/qr-code.js";

/** The content of a badge. The access code exists only in this page's memory. */
export interface Badge {
  readonly id: string;
  readonly name: string;
  /** The lines below the name in one language, such as the delegation and the function. */
  readonly linesIn: (translator: Translator) => readonly string[];
  readonly accessCode: string;
}

/** Returns the lines that add something to a name: somebody called "Secretariat" needs no line "Secretariat". */
export const linesBelow = (name: string, lines: readonly string[]): string[] =>
  [...new Set(lines)].filter((line) => line !== name);

interface WithOrigin {
  readonly joining: { readonly origin: string | null };
}

const originOf = ({ joining }: WithOrigin): string => joining.origin ?? location.origin;

/** Says so if the address on the badges would lead each phone to itself. */
export function LocalAddressWarning({ conference }: { readonly conference: WithOrigin }) {
  const origin = originOf(conference);
  if (!isLoopback(new URL(origin).hostname)) return null;
  return <p className="notice is-warning badges-notice">{t("badge.localAddress", { origin })}</p>;
}

interface BadgeSheetProps {
  /** With its name in each language. */
  readonly conference: Readonly<Record<Language, string>> &
    WithOrigin & { readonly workingLanguages: readonly string[] };
  readonly badges: readonly Badge[];
  readonly onDone: () => void;
}

/**
 * Badges to print, four of size A6 on a sheet of A4. The access codes cannot be shown again later, so the page asks before
 * it is left.
 */
export function BadgeSheet({ conference, badges, onDone }: BadgeSheetProps) {
  const languages = conference.workingLanguages.map((one) => one.toLowerCase() as Language);
  const titles = [...new Set(languages.map((language) => conference[language]))];
  const translators = useTranslators(languages);
  const [isPrinted, setPrinted] = useState(false);
  const printBadges = (): void => {
    print();
    setPrinted(true);
  };
  return (
    <>
      <LeaveWarning title={t("badge.leave")}>
        <p>{t("badge.leaveWords", { count: badges.length })}</p>
      </LeaveWarning>
      <div className="notice is-warning badges-notice" role="status">
        <p>{t("badge.once", { count: badges.length })}</p>
        <p>{t("badge.cut")}</p>
        <p className="desk-buttons">
          <button type="button" className={isPrinted ? "button" : "button is-main"} onClick={printBadges}>
            {t("badge.print")}
          </button>
          <button type="button" className={isPrinted ? "button is-main" : "button"} onClick={onDone}>
            {t("badge.done")}
          </button>
        </p>
      </div>
      <LocalAddressWarning conference={conference} />
      <ul className="badges" aria-label={t("desk.badges")}>
        {badges.map((badge) => (
          <li key={badge.id} className="badge">
            <Front badge={badge} titles={titles} translators={translators} />
            <Slip badge={badge} translators={translators} origin={originOf(conference)} />
          </li>
        ))}
      </ul>
    </>
  );
}

interface HalfProps {
  readonly badge: Badge;
  readonly translators: readonly Translator[];
}

/** The half that people wear. Anybody can photograph it, so it has nothing that signs in. */
function Front({ badge, titles, translators }: HalfProps & { readonly titles: readonly string[] }) {
  const byLanguage = translators.map(badge.linesIn);
  const lines = byLanguage[0]!
    .map((_line, place) => byLanguage.map((one) => one[place]!))
    .map((wordings) => linesBelow(badge.name, wordings))
    .filter((wordings) => wordings.length > 0);
  const length = [...titles, badge.name, ...lines.flat()].join("").length;
  return (
    <div className={length > LONG_FRONT ? "badge-front is-long" : "badge-front"}>
      <div className="badge-conference">
        {titles.map((title) => (
          <p key={title} dir="auto">
            {title}
          </p>
        ))}
      </div>
      <p className="badge-name" dir="auto">
        {badge.name}
      </p>
      {lines.map((wordings, place) => (
        <p key={place} className="badge-line">
          {wordings.map((wording) => (
            <bdi key={wording}>{wording}</bdi>
          ))}
        </p>
      ))}
    </div>
  );
}

/** With more characters, the front needs smaller letters. */
const LONG_FRONT = 220;

/** The half that its owner cuts off and keeps. */
function Slip({ badge, translators, origin }: HalfProps & { readonly origin: string }) {
  return (
    <div className="badge-slip">
      <p className="badge-owner" dir="auto">
        {badge.name}
      </p>
      <Qr text={signInLink(badge.accessCode, "/", origin)} label={t("badge.qr", { name: badge.name })} />
      <div dir="ltr">
        <p className="badge-address">{origin}</p>
        <p className="badge-code">{badge.accessCode}</p>
      </div>
      <div className="badge-words">
        {translators.map(({ language, say }) => (
          <p key={language} lang={language} dir="auto">
            {say("badge.slip")}
          </p>
        ))}
      </div>
    </div>
  );
}
