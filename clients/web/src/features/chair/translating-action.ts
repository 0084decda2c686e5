import type { Locale } from "../../api/generated/types.js";
import { action, type ChairAction } from "./actions.js";
import { openBeside, openDesk } from "./open-desk.js";
import type { RoundTable, TextDetails } from "./types.js";

interface Text {
  readonly id: string;
  readonly currentVersion: {
    readonly languages: readonly Pick<TextDetails["currentVersion"]["languages"][number], "locale" | "conformity">[];
  };
}

/**
 * Returns the way to a language in which all these texts are original or checked. The desk only makes drafts, so one that is
 * complete leads the secretariat to the page where it is checked.
 */
export function translatingAction({ id, conference }: RoundTable, texts: readonly Text[]): ChairAction {
  const isInAll = (wanted: Locale): boolean =>
    texts.every(({ currentVersion }) =>
      currentVersion.languages.some(({ locale, conformity }) => locale === wanted && conformity !== null),
    );
  const [draft] = texts.flatMap((text) =>
    text.currentVersion.languages
      .filter(({ locale, conformity }) => conformity === "DRAFT" && isInAll(locale))
      .map(({ locale }) => `/conference/${conference.id}/texts/${text.id}/${locale.toLowerCase()}`),
  );
  return draft && conference.myParticipation?.isSecretariat
    ? action("checkTranslation", null, () => openBeside(draft))
    : action("translations", null, () => openDesk(id));
}
