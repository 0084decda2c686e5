import { expect, it } from "@jest/globals";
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
