import type { Locale } from "../../api/generated/types.js";

/** The attributes of a text in this language. */
export const writtenIn = (language: Locale): { readonly lang: string; readonly dir: "rtl" | "ltr" } => ({
  lang: language.toLowerCase(),
  dir: language === "AR" ? "rtl" : "ltr",
});
