import { expect, it } from "@jest/globals";
import { setLanguage, t } from "../../clients/web/src/messages/messages.js";
import { hasPhrase } from "../../clients/web/src/pages/facilitator/has-phrase.js";

it.each([
  ["Pause or end …", "End ", true],
  ["Change the agenda", "end", false],
  ["Retirer l’amendement", "amendement", true],
  ["Retirer l’amendement", "l'amend", true],
  ["التصويت على النص", "تصويت", true],
  ["الاعتماد دون تصويت", "التصويت", true],
])("whether a word of %s begins with %s", (label, typed, expected) => {
  expect(hasPhrase(label, typed)).toBe(expected);
});

it.each(["ar", "en", "fr", "es"] as const)(
  "“Find an action” finds the way to a checked translation in %s",
  async (language) => {
    Object.defineProperty(globalThis, "document", { value: { documentElement: {} }, configurable: true });
    await setLanguage(language);
    const typed = [t("action.checkTranslation").split(" ")[0]!, t("conformity.CONFORMED")];
    expect(typed.filter((words) => !hasPhrase(t("actionHint.translations"), words))).toEqual([]);
  },
);
