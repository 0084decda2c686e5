/** The name of the draft of a comment on a text. Those of replies begin with it. */
export const commentDraft = (textId: string): string => `comment ${textId}`;
