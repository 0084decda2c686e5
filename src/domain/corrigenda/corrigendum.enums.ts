import { registerEnumType } from "type-graphql";

export enum CorrigendumState {
  PROPOSED = "PROPOSED",
  ISSUED = "ISSUED",
  WITHDRAWN = "WITHDRAWN",
  DECLINED = "DECLINED",
  LAPSED = "LAPSED",
}
registerEnumType(CorrigendumState, {
  name: "CorrigendumState",
  description: "The state of a corrigendum. Only PROPOSED is followed by another one.",
  valuesConfig: {
    PROPOSED: { description: "It waits for a second person. Only staff can see it." },
    ISSUED: { description: "A second person has confirmed it." },
    WITHDRAWN: { description: "The person who proposed it has taken it back." },
    DECLINED: { description: "Another person has refused it." },
    LAPSED: { description: "The adoption of the text was annulled before anybody confirmed it." },
  },
});

export enum TranslationMark {
  AFTER_ADOPTION = "AFTER_ADOPTION",
  OUTDATED = "OUTDATED",
}
registerEnumType(TranslationMark, {
  name: "TranslationMark",
  description: "What a reader must know about a translation of a text. Show it beside the words.",
  valuesConfig: {
    AFTER_ADOPTION: {
      description: "It was translated or checked after the adoption. Nobody has voted on it, and no hash covers it.",
    },
    OUTDATED: { description: "Words of the original were corrected, and the translation has not followed yet." },
  },
});
