import { expect, it } from "@jest/globals";
import { publishedSchema } from "../support/published-schema.js";

/** Plain data has `create`, `add`, `change` and `remove`. Add a verb only for a step of the procedure that none describes. */
const VERBS = `
  accept add admit agree anonymise answer appoint arrange ask assign call cancel cast change check close confirm
  continue correct create decide declare decline defer dismiss disown draft end enrol erase extend file focus form
  forward hand hide import issue link lock mark merge move name object open pause place plan post prepare propose
  publish record redeliver refresh refuse reissue reject remove reopen report request resolve restore resume return
  revoke rule send show sign skip split sponsor start stop submit support suspend take undo unlink withdraw`.match(
  /\w+/g,
)!;

/** These use a synonym of a verb for plain data. */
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

it("begins each mutation with create, add, change, remove or a known verb of the procedure", () => {
  const names = Object.keys(publishedSchema.getMutationType()!.getFields());
  expect(names.filter((name) => !VERBS.includes(/^[a-z]*/.exec(name)![0])).sort()).toEqual(EXCEPTIONS);
});
