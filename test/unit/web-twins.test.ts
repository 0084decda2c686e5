import { describe, expect, it } from "@jest/globals";
import { areTwins } from "../../clients/web/src/features/twins/are-twins.js";
import { type ComparedText, compareTexts } from "../../clients/web/src/features/twins/compare-texts.js";
import { similarPairs } from "../../clients/web/src/features/twins/similarity.js";
import { jaccardSimilarity, shinglesOf } from "../../src/domain/forwarding/similarity.rules.js";

const within = (hours: number): string => `Urges bureaus to answer requests to preserve data within ${hours} hours.`;
const TRAINING = "Urges bureaus to train two investigators every year.";
const OTHER = "Invites providers to name a contact for urgent cases.";

describe("twins", () => {
  it("need only one similar paragraph, also among many others", () => {
    const others = Array.from({ length: 19 }, (_, index) => `Funds project ${index} of the region ${index}.`);
    expect(areTwins([...others, within(48)], [TRAINING, within(72)])).toBe(true);
    expect(areTwins([...others, within(48)], [TRAINING, OTHER])).toBe(false);
  });

  it("are measured as the server measures similar paragraphs", () => {
    const wordings = ["Prie les États de répondre sous 48 heures.", "PRIE les Etats de répondre vite, sous 72 heures."];
    const similarity = jaccardSimilarity(shinglesOf(wordings[0]!), shinglesOf(wordings[1]!));
    expect(similarPairs([OTHER, wordings[0]!], [wordings[1]!])).toEqual([{ left: 1, right: 0, similarity }]);
  });

  it("are not made by stock phrases, in any language", () => {
    const stock = [
      "Takes note of the report of the Secretary-General;",
      "Endorses the conclusions in the report of the Committee;",
      "Also requests the Secretary-General to submit a report at its eightieth session;",
      "Requests a report on progress at the next conference.",
      "Decides to include the item in the provisional agenda of its eightieth session.",
      "Decides to remain actively seized of the matter.",
      "Prend acte du rapport du Secrétaire général ;",
      "Prie le Secrétariat de présenter un rapport à la prochaine conférence ;",
      "Décide d’inscrire la question à l’ordre du jour de sa prochaine session.",
      "Décide de rester saisie de la question.",
      "Toma nota del informe del Secretario General;",
      "Solicita a la Secretaría que presente un informe en la próxima reunión;",
      "Decide incluir el tema en el programa de su próximo período de sesiones.",
      "Decide seguir ocupándose de la cuestión.",
      "تحيط علماً بتقرير الأمين العام؛",
      "تطلب إلى الأمانة أن تقدم تقريراً إلى المؤتمر المقبل؛",
      "تقرر أن تدرج البند في جدول الأعمال المؤقت لدورتها الثمانين.",
      "تقرر أن تبقي المسألة قيد نظرها.",
      "every year;",
    ];
    expect(stock.filter((phrase) => areTwins([TRAINING, phrase], [OTHER, phrase]))).toEqual([]);
  });

  it("are made by a duty to report that is the substance of a text", () => {
    const duty = (hours: number): string => `Urges bureaus to send a report of each attack within ${hours} hours.`;
    expect(areTwins([duty(48)], [duty(72)])).toBe(true);
  });
});

describe("comparing the texts of an item", () => {
  function text(id: string, words: Partial<Record<"en" | "fr", string>>, preamble = "Noting it,"): ComparedText {
    const paragraphsOf = (operative: string | null = null) => [
      { kind: "PREAMBULAR", text: preamble },
      { kind: "OPERATIVE", text: operative },
    ];
    const currentVersion = {
      id,
      en: paragraphsOf(words.en),
      fr: paragraphsOf(words.fr),
      es: paragraphsOf(),
      ar: paragraphsOf(),
    };
    return { id, isFromMerge: id === "m", currentVersion } as ComparedText;
  }
  const resultsOf = (...texts: ComparedText[]): object =>
    Object.fromEntries(compareTexts(texts).map((one) => [one.texts.map(({ id }) => id).join(""), one.areTwins]));
  const french = (hours: number): string => `Demande aux bureaux de répondre sous ${hours} heures.`;

  it("uses a language that both have, and says when there is none", () => {
    const texts = [
      text("a", { en: within(48) }),
      text("b", { fr: french(72) }),
      text("c", { en: OTHER, fr: french(24) }),
    ];
    expect(resultsOf(...texts)).toEqual({ ab: null, ac: false, bc: true });
  });

  it("lets a merged text give the wording, although it is the later one", () => {
    expect(resultsOf(text("a", { en: within(24) }), text("m", { en: within(48) }))).toEqual({ ma: true });
  });

  it("leaves preambles out", () => {
    expect(resultsOf(text("a", { en: TRAINING }, within(1)), text("b", { en: OTHER }, within(1)))).toEqual({
      ab: false,
    });
  });
});
