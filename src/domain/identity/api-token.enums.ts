import { registerEnumType } from "type-graphql";

export enum ApiTokenScope {
  COMMENTS = "COMMENTS",
  IDEAS = "IDEAS",
  TRANSLATIONS = "TRANSLATIONS",
  PROGRAMME = "PROGRAMME",
  DELEGATES = "DELEGATES",
  ANNOUNCEMENTS = "ANNOUNCEMENTS",
  STRUCTURE = "STRUCTURE",
  MACHINE_TRANSLATION = "MACHINE_TRANSLATION",
}

/**
 * The only mutations that API tokens can send. Never add one that gives somebody access, or that needs two people: a person
 * could use a token as the second one.
 */
export const MUTATIONS_BY_SCOPE: Readonly<Record<ApiTokenScope, readonly string[]>> = {
  COMMENTS: ["postComment", "editComment", "withdrawComment", "resolveComment", "reopenComment"],
  IDEAS: [
    "postIdea",
    "editIdea",
    "withdrawIdea",
    "createIdeaTopic",
    "createTopicFromIdea",
    "renameIdeaTopic",
    "moveIdea",
    "mergeIdeaTopics",
    "deleteIdeaTopic",
  ],
  TRANSLATIONS: ["fileTranslation", "fileAmendmentTranslation", "saveTranslation"],
  MACHINE_TRANSLATION: ["saveTranslation"],
  PROGRAMME: [
    "changeProgramme",
    "changeAgenda",
    "addAgendaItem",
    "changeAgendaItem",
    "removeAgendaItem",
    "setPresentation",
  ],
  DELEGATES: ["enrolDelegates", "withdrawDelegate"],
  ANNOUNCEMENTS: ["makeAnnouncement", "withdrawAnnouncement"],
  // structure/token-limits.ts refuses those of their changes that would admit people or remove staff.
  STRUCTURE: [
    "createRegion",
    "changeRegion",
    "removeRegion",
    "addDelegations",
    "changeDelegation",
    "withdrawDelegation",
    "changeRoundTable",
    "changeConference",
  ],
};

const allows = (scope: ApiTokenScope): string =>
  `Allows ${MUTATIONS_BY_SCOPE[scope].map((name) => `\`${name}\``).join(", ")}`;

registerEnumType(ApiTokenScope, {
  name: "ApiTokenScope",
  description: "What an API token may change. Only people can vote, propose texts, preside and issue access codes.",
  valuesConfig: {
    COMMENTS: { description: `${allows(ApiTokenScope.COMMENTS)}.` },
    IDEAS: { description: `${allows(ApiTokenScope.IDEAS)}.` },
    TRANSLATIONS: { description: `${allows(ApiTokenScope.TRANSLATIONS)} and reading Word and PDF files.` },
    MACHINE_TRANSLATION: {
      description: `${allows(ApiTokenScope.MACHINE_TRANSLATION)}, whose words count as a machine's. Use it for an engine: unlike TRANSLATIONS, it cannot change or check the translation of a text.`,
    },
    PROGRAMME: { description: `${allows(ApiTokenScope.PROGRAMME)} and the upload of slides.` },
    DELEGATES: { description: `${allows(ApiTokenScope.DELEGATES)}.` },
    ANNOUNCEMENTS: { description: `${allows(ApiTokenScope.ANNOUNCEMENTS)}.` },
    STRUCTURE: {
      description: `${allows(ApiTokenScope.STRUCTURE)} (only titles and theme). It chooses no seats, admits no existing person anywhere new, and ends no function of the staff.`,
    },
  },
});
