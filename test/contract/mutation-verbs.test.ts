import { expect, it } from "@jest/globals";
import { publishedSchema } from "../support/published-schema.js";

/** Plain data has `create`, `add`, `change` and `remove`. */
const SYNONYMS = /^(delete|discard|edit|make|modify|rename|revise|save|set|update)[A-Z]/;
const EXCEPTIONS = [
  "deleteCalendar",
  "deleteIdeaTopic",
  "deletePoll",
  "deletePriorityRow",
  "deleteWebhook",
  "discardPrivateDraft",
  "discardStrawPoll",
  "editComment",
  "editIdea",
  "makeAnnouncement",
  "renameIdeaTopic",
  "renamePriorityRow",
  "revisePrivateDraft",
  "reviseRecommendation",
  "saveAnswerPart",
  "saveSummaryNote",
  "saveTranslation",
  "setAgendaItemSources",
  "setBreakoutTimer",
  "setContact",
  "setExternalId",
  "setMachineTranslation",
  "setOrganisationName",
  "setPresentation",
  "setQuestionAside",
  "setReadingLanguage",
];

it("names no further mutation with a synonym of create, add, change or remove", () => {
  const names = Object.keys(publishedSchema.getMutationType()!.getFields());
  expect(names.filter((name) => SYNONYMS.test(name)).sort()).toEqual(EXCEPTIONS);
});
