import { describe, expect, it } from "@jest/globals";
import {
  allParagraphs,
  assemble,
  groupIdentical,
  type Source,
  unreliableIn,
} from "../../src/domain/forwarding/assemble-text.rules.js";
import { ParagraphKind } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";

const { PREAMBULAR, OPERATIVE } = ParagraphKind;

/** Creates a source text with paragraphs by language. `drafts` are languages whose translation was not confirmed. */
function source(name: string, paragraphs: [ParagraphKind, Record<string, string>][], drafts: string[] = []): Source {
  const locales = new Set(paragraphs.flatMap(([, texts]) => Object.keys(texts)));
  return {
    recommendationId: name,
    symbol: `T/1/PL/${name}`,
    versionId: `${name}-v1`,
    title: name,
    locale: "EN",
    languages: [...locales]
      .filter((locale) => paragraphs.every(([, texts]) => locale in texts))
      .map((locale) => ({ locale, isReliable: !drafts.includes(locale), filedById: `filer-${name}` })),
    paragraphs: paragraphs.map(([kind, texts], index) => ({
      id: `${name}-${index + 1}`,
      kind,
      level: "PARAGRAPH",
      texts: new Map(Object.entries(texts)),
    })),
  };
}

const assembled = (sources: Source[], locale = "EN") => {
  const text = assemble([...groupIdentical(allParagraphs(sources), locale).values()], locale);
  return {
    texts: text.paragraphs.map(({ texts }) => texts.get(locale)),
    origins: text.paragraphs.map(({ origins }) => origins.map(({ paragraph }) => paragraph.id)),
    languages: text.languages.map(({ locale: one, conformed }) => `${one} ${conformed ? "CONFORMED" : "DRAFT"}`),
  };
};

describe("a text that is assembled from others", () => {
  it("contains all paragraphs in the order of the sources, with all preambular ones first", () => {
    const one = source("a", [
      [PREAMBULAR, { EN: "P1" }],
      [OPERATIVE, { EN: "O1" }],
    ]);
    const two = source("b", [
      [PREAMBULAR, { EN: "P2" }],
      [OPERATIVE, { EN: "O2" }],
    ]);
    expect(assembled([two, one]).texts).toEqual(["P2", "P1", "O2", "O1"]);
  });

  it("contains equal paragraphs of the same kind once, with all their origins", () => {
    const one = source("a", [
      [PREAMBULAR, { EN: "Same" }],
      [OPERATIVE, { EN: "Same" }],
    ]);
    const two = source("b", [
      [OPERATIVE, { EN: "Same " }],
      [OPERATIVE, { EN: "Other" }],
    ]);
    expect(assembled([one, two])).toMatchObject({
      texts: ["Same", "Same", "Other"],
      origins: [["a-1"], ["a-2", "b-1"], ["b-2"]],
    });
  });

  it.each<[string, Source[], string[]]>([
    [
      "conformed if both sources are",
      [source("a", [[OPERATIVE, { EN: "1", FR: "un" }]]), source("b", [[OPERATIVE, { EN: "2", FR: "deux" }]])],
      ["FR CONFORMED"],
    ],
    [
      "a draft if one source is a draft",
      [source("a", [[OPERATIVE, { EN: "1", FR: "un" }]]), source("b", [[OPERATIVE, { EN: "2", FR: "deux" }]], ["FR"])],
      ["FR DRAFT"],
    ],
    [
      "missing if one paragraph is missing",
      [source("a", [[OPERATIVE, { EN: "1", FR: "un" }]]), source("b", [[OPERATIVE, { EN: "2" }]])],
      [],
    ],
    [
      "conformed if an equal paragraph is conformed in one source",
      [
        source("a", [[OPERATIVE, { EN: "1", FR: "projet" }]], ["FR"]),
        source("b", [[OPERATIVE, { EN: "1", FR: "un" }]]),
      ],
      ["FR CONFORMED"],
    ],
  ])("has a translation that is %s", (_what, sources, languages) => {
    expect(assembled(sources).languages).toEqual(languages);
  });

  it("uses the conformed translation of equal paragraphs", () => {
    const draft = source("a", [[OPERATIVE, { EN: "1", FR: "projet" }]], ["FR"]);
    const conformed = source("b", [[OPERATIVE, { EN: "1", FR: "un" }]]);
    const text = assemble([...groupIdentical(allParagraphs([draft, conformed]), "EN").values()], "EN");
    expect(text.paragraphs[0]!.texts.get("FR")).toBe("un");
  });

  it("can have another original language if all texts are conformed in it", () => {
    const one = source("a", [[OPERATIVE, { EN: "1", FR: "un" }]]);
    const two = source("b", [[OPERATIVE, { EN: "2", FR: "deux" }]], ["FR"]);
    const three = source("c", [[OPERATIVE, { EN: "3" }]]);
    expect(assembled([one], "FR")).toMatchObject({ texts: ["un"], languages: ["EN CONFORMED"] });
    expect(unreliableIn(allParagraphs([one, two, three]), "FR")).toEqual(["T/1/PL/b", "T/1/PL/c"]);
    expect(unreliableIn(allParagraphs([one, two, three]), "EN")).toEqual([]);
  });
});
