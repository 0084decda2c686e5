import type { Language } from "./words.js";

export const inLanguage = (address: string, language: Language): string =>
  language === "en" ? address : `${address}?lang=${language}`;

export const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

export const writtenIn = (language: Language): string =>
  `lang="${language}" dir="${language === "ar" ? "rtl" : "ltr"}"`;
