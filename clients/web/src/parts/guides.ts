import { language } from "../messages/messages.js";

export type Guide = "chair" | "delegate" | "secretariat" | "translator" | "manual";

/**
 * Returns the address of a guide in the language of the page. The server shows the English one if there is no
 * translation. `anchor` is that of an English heading, without "#", in every language.
 */
export function guideAddress(guide: Guide, anchor?: string): string {
  const query = language() === "en" ? "" : `?lang=${language()}`;
  return `/docs/${PAGES[guide]}${query}${anchor ? `#${anchor}` : ""}`;
}

const PAGES: Readonly<Record<Guide, string>> = {
  chair: "using/chair-a-sitting",
  delegate: "using/take-part",
  secretariat: "using/set-up",
  translator: "using/translation",
  manual: "",
};
