/** The name of the draft of a new idea in a breakout, or of the change of an idea. */
export const ideaDraft = (id: string): string => `idea ${id}`;

/** The name of the draft of the ticked topics of a breakout. */
export const ticksDraft = (breakoutId: string): string => `priorities ${breakoutId}`;
