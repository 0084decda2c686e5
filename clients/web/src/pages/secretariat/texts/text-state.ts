import type { TextsOfRoundTableQuery } from "../../../api/generated/types.js";

/** A text in a list. */
export type ListedText = NonNullable<
  TextsOfRoundTableQuery["roundTable"]
>["agendaItems"][number]["recommendations"][number];

/** Only these texts can be translated, merged and put to the vote. */
export const isVotable = ({ state }: Pick<ListedText, "state">): boolean =>
  state === "PROPOSED" || state === "UNDER_CONSIDERATION";
