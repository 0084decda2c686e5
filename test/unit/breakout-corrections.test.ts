import { describe, expect, it } from "@jest/globals";
import { followingTitles } from "../../src/domain/breakout/priority-table/row-titles.js";
import { isRespelling } from "../../src/domain/straw-polls/spelling.rules.js";

describe("the correction of a closed straw poll", () => {
  it.each([
    ["Is the dedline fine", "Is the deadline fine?"],
    ["teh dead line", "teh deadline"],
    ["Teh comittee in Nairobbi", "The committee in Nairobi"],
    ["Le delai", "Le délai"],
    ["الى المهلة", "إلى المهلة"],
  ])("may turn %s into %s", (before, after) => expect(isRespelling(before, after)).toBe(true));

  it.each([
    ["Who can agree?", "Who can not agree?"],
    ["Who supports it?", "Who opposes it?"],
    ["Within 3 months?", "Within 6 months?"],
    ["Up to 1.5 million?", "Up to 15 million?"],
    ["Yes", "No"],
    ["Gambia", "Zambia"],
    ["Shall Iran host it?", "Shall Iraq host it?"],
    ["Niger", "Nigeria"],
    ["Slovakia", "Slovenia"],
    ["غامبيا", "زامبيا"],
    ["Shall we hire them?", "Shall we fire them?"],
    ["The cost", "The coast"],
    ["Vote now?", "Vote not?"],
    ["Increase the fee?", "Decrease the fee?"],
    ["Is it possible?", "Is it impossible?"],
    ["Up to $500?", "Up to €500?"],
    ["👍", "👎"],
  ])("may not turn %s into %s", (before, after) => expect(isRespelling(before, after)).toBe(false));
});

describe("a row of the plenary's table", () => {
  const titles = (title: string, titleTranslations = {}) => ({ title, titleTranslations });
  const row = (title: string, translations = {}, themeId: string | null = null): any => ({
    ...titles(title, translations),
    locale: "EN",
    themeId,
  });
  const [before, after] = [
    titles("Labs", { es: "Labos" }),
    titles("Laboratories", { es: "Laboratorios", fr: "Laboratoires" }),
  ];

  it("follows the topic after which it was named, in each language", () => {
    expect(followingTitles(row("Labs", { es: "Labos" }), before, after, [titles("Testing")])).toEqual(after);
  });

  it("keeps what the secretariat has written", () => {
    expect(followingTitles(row("Labs", { es: "Ensayos" }), before, after, [])).toEqual(
      titles("Laboratories", { es: "Ensayos", fr: "Laboratoires" }),
    );
    expect(followingTitles(row("Testing", { es: "Labos" }), before, after, [])).toEqual(
      titles("Testing", { es: "Laboratorios" }),
    );
  });

  it("keeps the title of a theme, and one that another region has too", () => {
    expect(followingTitles(row("Labs", {}, "theme"), before, after, [])).toEqual(titles("Labs"));
    expect(followingTitles(row("Labs"), before, after, [titles("Labs")])).toEqual(titles("Labs"));
  });
});
