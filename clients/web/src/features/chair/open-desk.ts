import { language } from "../../messages/messages.js";
import { pathIn } from "../../parts/routes.js";

/** Opens the translation desk beside the sitting, which the chair must not leave. */
export function openDesk(roundTableId: string): void {
  window.open(pathIn(language(), `/desk/${roundTableId}`), "translation-desk");
}
