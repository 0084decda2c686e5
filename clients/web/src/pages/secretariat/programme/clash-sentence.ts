import type { ChangeProgrammeMutation } from "../../../api/generated/types.js";
import { type ConferenceTimes, list, weekday } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { nameOf } from "../../../parts/names.js";

export type Clash = Extract<
  ChangeProgrammeMutation["changeProgramme"],
  { __typename: "ChangeProgrammeSuccess" }
>["clashes"][number];

/** More names than this would hide the others. */
const MAXIMUM_NAMES = 8;

/** Says what two sittings have in common, such as: Africa and Plenary both need the Main hall from 14:00 to 15:00. */
export function clashSentence({ kind, sittings, people, delegations }: Clash, times: ConferenceTimes): string {
  const [one, other] = sittings as [Clash["sittings"][number], Clash["sittings"][number]];
  const start = [one.startsAt!, other.startsAt!].toSorted((a, b) => Date.parse(a) - Date.parse(b))[1]!;
  const end = [one.endsAt!, other.endsAt!].toSorted((a, b) => Date.parse(a) - Date.parse(b))[0]!;
  const names = [...people.map(({ displayName }) => displayName), ...delegations.map(nameOf)];
  const more = names.length - MAXIMUM_NAMES;
  return t(`clash.${kind}`, {
    one: one.title,
    other: other.title,
    room: one.room ?? "",
    day: weekday(times.date(start)),
    from: times.timeOfDay(Date.parse(start)),
    until: times.timeOfDay(Date.parse(end)),
    names: list(more > 0 ? [...names.slice(0, MAXIMUM_NAMES), t("clash.more", { count: more })] : names),
  });
}
