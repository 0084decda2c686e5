import { language } from "../../messages/messages.js";
import { pathIn } from "../../parts/routes.js";

/** Opens the translation desk beside the sitting, which the chair must not leave. */
export const openDesk = (roundTableId: string): void => openBeside(`/desk/${roundTableId}`);

export function openBeside(path: string): void {
  window.open(pathIn(language(), path), "translation-desk");
}
