import { useMemo } from "react";
import { PossibleSpeakersDocument } from "../../api/generated/presentation-actions.js";
import type { PossibleSpeakersQuery } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import { useQuery } from "../../parts/requests/use-query.js";

export interface PossibleSpeaker {
  readonly id: string;
  /** With the delegation, if somebody else has the same name. */
  readonly name: string;
  /** Has the name too, because Firefox shows and searches only the label of an option. */
  readonly label: string;
}

/** Returns the delegates, and the staff whom the user may see. None until they have loaded. */
export function usePossibleSpeakers(): readonly PossibleSpeaker[] {
  const [{ data }] = useQuery({
    query: PossibleSpeakersDocument,
    variables: { locale: locale() },
    requestPolicy: "cache-and-network",
  });
  return useMemo(() => speakersIn(data), [data]);
}

function speakersIn(data: PossibleSpeakersQuery | undefined): PossibleSpeaker[] {
  const conference = data?.viewer?.participations[0]?.conference;
  if (!conference) return [];
  const officers = conference.roundTables.flatMap(({ appointments }) => appointments.map((one) => one.participation));
  const staff = (conference.staff ?? officers).map((person) => ({ ...person, delegation: "" }));
  const delegates = conference.delegations.flatMap(({ name, delegates: members }) =>
    members.map(({ participation }) => ({ ...participation, delegation: name })),
  );
  const people = [...new Map([...staff, ...delegates].map((person) => [person.id, person])).values()];
  const counts = new Map<string, number>();
  for (const { displayName } of people) counts.set(displayName, (counts.get(displayName) ?? 0) + 1);
  return people
    .filter(({ displayName }) => displayName !== "[anonymised]")
    .map(({ id, displayName, delegation }) => ({
      id,
      name: counts.get(displayName)! > 1 && delegation ? `${displayName} (${delegation})` : displayName,
      label: delegation ? `${displayName} (${delegation})` : displayName,
    }));
}
