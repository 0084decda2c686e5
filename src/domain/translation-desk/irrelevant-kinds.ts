/** The stored names of frequent events that change no words and nothing that is on the screens. Others only cost a look. */
export const IRRELEVANT_KINDS: readonly string[] = [
  "COMMENT_SUPPORT_CHANGED",
  "DELEGATE_CHECKED_IN",
  "DELEGATE_CHECKED_OUT",
  "IDEA_SUPPORT_CHANGED",
  "MOTION_TURNOUT_CHANGED",
  "MOTION_VOTE_RECORDED",
  "POSITION_TAKEN",
  "QUESTION_SUPPORT_CHANGED",
  "RANKING_ANSWERED",
  "STRAW_POLL_ANSWERED",
  "TRANSLATIONS_CHANGED",
  "TURNOUT_CHANGED",
  "VOTE_CAST",
  "VOTE_CHANGED",
];
