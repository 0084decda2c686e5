import type { ChangeRule } from "../../event-log/live-queries/selection.js";
import { storedKindsOf } from "./event-filter.types.js";
import { VOTE_KINDS } from "./feed.service.js";

/** Fields that lead away from the text and its amendments, to things that other events change. Ids and the focus do not. */
const BEYOND_THE_TEXT =
  /^(?!\w+\.(id|__typename)$|AgendaItem\.roundTable$|RoundTable\.focus$)((AgendaItem|RoundTable|Ballot|DraftingGroup)\.|Recommendation\.topic$|ParagraphFocus\.recommendation$)/;

/** Frequent events, with the only fields of a text that they change. An event that is not listed can change any field. */
const FREQUENT_EVENTS: readonly { readonly kinds: readonly string[]; readonly fields: readonly string[] }[] = [
  {
    kinds: ["POSITION_TAKEN"],
    fields: ["Amendment.positions", "Amendment.supporterIds", "Amendment.opponentIds", "Amendment.canBeAgreed"],
  },
  { kinds: ["PARAGRAPH_FOCUSED", "FOCUS_ENDED"], fields: ["RoundTable.focus"] },
  { kinds: ["PARAGRAPH_MARKED"], fields: ["Recommendation.agreedParagraphIds"] },
  {
    kinds: [
      "ANY_PRESENCE",
      "ANY_BREAKOUT",
      "ANY_PRESENTATION",
      "ANY_INTERVENTION",
      "ANY_STRAW_POLL",
      "DELEGATION_CALLED",
    ],
    fields: [],
  },
  { kinds: ["TRANSLATIONS_CHANGED"], fields: ["Comment.translations"] },
];

/** These change only the text that they name. */
const EVENTS_OF_ONE_TEXT = [
  "ANY_AMENDMENT",
  "ANY_COMMENT",
  "ANY_PROPOSAL",
  "POSITION_TAKEN",
  "PARAGRAPH_MARKED",
  "TRANSLATION_FILED",
];

/** Decides after which events of its round table some fields of a live text are executed again. Votes never count. */
export function changeRuleFor(recommendationId: string): ChangeRule {
  return (selected) => {
    const staysInText = ![...selected].some((field) => BEYOND_THE_TEXT.test(field));
    const unrelated = FREQUENT_EVENTS.filter(({ fields }) => staysInText && !fields.some((one) => selected.has(one)));
    const comments = selected.has("Recommendation.comments") ? [] : ["ANY_COMMENT"];
    const ignored = storedKindsOf([...comments, ...unrelated.flatMap(({ kinds }) => kinds)]);
    const ofOneText = storedKindsOf(staysInText ? EVENTS_OF_ONE_TEXT : []);
    return ({ kind, payload }) => {
      if (VOTE_KINDS.has(kind) || ignored.has(kind)) return false;
      return !ofOneText.has(kind) || (payload["recommendationId"] ?? recommendationId) === recommendationId;
    };
  };
}
