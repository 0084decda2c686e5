import type { ConsequenceFieldsFragment, RoundTableNameFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";
import { type Key, t } from "../../messages/messages.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { nameOf, sortNames } from "../../parts/names.js";

/** One thing that a change does, or leaves as it is. */
export interface Effect {
  readonly icon: IconName;
  readonly title: string;
  readonly words?: string | undefined;
}

/** Says what a change will do, and then what it leaves as it is. */
export function Effects({ effects }: { readonly effects: readonly Effect[] }) {
  const keptLast = effects.toSorted((a, b) => Number(a.icon === "check") - Number(b.icon === "check"));
  return (
    <div className="structure-effects" tabIndex={0} role="group" aria-label={t("change.effects")}>
      <p>{t("change.atOnce")}</p>
      <ul>
        {keptLast.map(({ icon, title, words }, index) => (
          <li key={index} data-icon={icon}>
            <Icon name={icon} />
            <div>
              <h3>{title}</h3>
              {words && <p className="small quiet">{words}</p>}
            </div>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Returns the consequences in words: what ends, what begins, what becomes of the quorum, and what stays. */
export function effectsOf(consequences: ConsequenceFieldsFragment): Effect[] {
  const { roundTables, movedDayCount: days } = consequences;
  const decisions = roundTables.reduce((sum, { decisionCount }) => sum + decisionCount, 0);
  const moved =
    days === 0 ? t("effect.sameDays") : t(days > 0 ? "effect.later" : "effect.earlier", { count: Math.abs(days) });
  const ended = roundTables.flatMap((one) => seatEffect(one, "minus"));
  return [
    ...ended,
    ...counted(ended.length, "minus", "effect.unfinished", t("effect.unfinishedWords")),
    ...roundTables.flatMap((one) => seatEffect(one, "plus")),
    ...roundTables.flatMap(quorumEffect),
    ...counted(consequences.signedOutPersonCount, "minus", "effect.signedOut", t("effect.signedOutWords")),
    ...counted(consequences.endedAppointmentCount, "minus", "effect.appointments"),
    ...counted(consequences.movedSittingCount, "forward", "effect.sittings", moved),
    ...counted(consequences.outlyingSittingCount, "warning", "effect.outlying", t("effect.outlyingWords")),
    ...counted(consequences.changedAccessCodeCount, "person", "effect.codes", t("effect.codesWords")),
    ...counted(consequences.untranslatedTextCount, "warning", "effect.untranslated"),
    ...counted(decisions, "check", "effect.decisions", t("effect.decisionsWords")),
  ];
}

export const nameOfRoundTable = ({ region, title }: RoundTableNameFragment): string => region?.name ?? title;

type AtRoundTable = ConsequenceFieldsFragment["roundTables"][number];

const counted = (count: number, icon: IconName, key: Key, words?: string): Effect[] =>
  count > 0 ? [{ icon, title: t(key, { count }), words }] : [];

function seatEffect(at: AtRoundTable, icon: "plus" | "minus"): Effect[] {
  const names = sortNames((icon === "plus" ? at.seatedDelegations : at.unseatedDelegations).map(nameOf));
  if (names.length === 0) return [];
  const { memberCountBefore: before, memberCount: after, quorum, quorumBefore } = at;
  const [one, many] = SEAT_TITLES[icon];
  const values = { table: nameOfRoundTable(at.roundTable), name: names[0]!, count: names.length };
  const sentences = [
    names.length > 1 && `${list(names)}.`,
    before !== after && t("effect.members", { before, after }),
    quorum.requiredCount === quorumBefore.requiredCount && t("effect.sameQuorum", { count: quorum.requiredCount }),
  ];
  return [{ icon, title: t(names.length > 1 ? many : one, values), words: sentences.filter(Boolean).join(" ") }];
}

const SEAT_TITLES = {
  plus: ["effect.seatBegins", "effect.seatsBegin"],
  minus: ["effect.seatEnds", "effect.seatsEnd"],
} as const;

function quorumEffect({ roundTable, quorum, quorumBefore }: AtRoundTable): Effect[] {
  const [table, before, after] = [nameOfRoundTable(roundTable), quorumBefore.requiredCount, quorum.requiredCount];
  const changed: Effect = { icon: "people", title: t("effect.quorum", { table, before, after }) };
  const lost: Effect = {
    icon: "warning",
    title: t("effect.quorumLost", { table }),
    words: t("effect.quorumLostWords"),
  };
  return [...(before === after ? [] : [changed]), ...(quorumBefore.isMet && !quorum.isMet ? [lost] : [])];
}
