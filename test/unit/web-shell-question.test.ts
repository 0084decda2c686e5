import { describe, expect, it } from "@jest/globals";
import { isDefaultQuestion } from "../../clients/web/src/pages/facilitator/ballot/use-question.js";
import { questionOnAmendment, questionOnText } from "../../src/domain/ballot/opening/question.rules.js";

describe("the default question of a ballot", () => {
  it("names the title in each language, also in English if the text is in another one", () => {
    const { question, questionTranslations } = questionOnText("X/1", "Un bureau", { en: "A desk" });
    expect(question).toBe("Shall X/1, “A desk”, be adopted?");
    expect(questionTranslations["es"]).toContain("«Un bureau»");
  });

  it("is recognised by the web app, and a question of the chair is not", () => {
    expect(isDefaultQuestion(questionOnText("X/1", "A desk", {}).question, "X/1")).toBe(true);
    expect(isDefaultQuestion(questionOnAmendment("X/1/A.2", "A desk", {}).question, "X/1/A.2")).toBe(true);
    expect(isDefaultQuestion("Shall X/1 be sent to the drafting group?", "X/1")).toBe(false);
  });
});
