import "./ballot.css";
import type { VoteChoice } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { Mark, type MarkKind } from "./mark.js";

export const CHOICES: readonly VoteChoice[] = ["FOR", "AGAINST", "ABSTAIN"];

interface TallyBarsProps {
  readonly turnout: { readonly voted: number; readonly eligible: number };
  /** Delegations that have voted or could have. Absent ones are not shown as "Not voted". */
  readonly expected: number;
  /** Null while the tally is not visible. Then there is one bar for all who have voted. */
  readonly tally: { readonly for: number; readonly against: number; readonly abstain: number } | null;
  readonly caption: string;
}

/**
 * The current votes as a table with bars. A full bar is the number of eligible delegations, so the scale never changes
 * and no row moves during a ballot.
 */
export function TallyBars({ turnout, expected, tally, caption }: TallyBarsProps) {
  const rows: readonly (readonly [MarkKind, string, number])[] = tally
    ? [
        ["FOR", t("choice.FOR"), tally.for],
        ["AGAINST", t("choice.AGAINST"), tally.against],
        ["ABSTAIN", t("choice.ABSTAIN"), tally.abstain],
      ]
    : [["voted", t("choice.voted"), turnout.voted]];
  const all = [...rows, ["none", t("choice.none"), expected - turnout.voted] as const];
  return (
    <table className="tally figures">
      <caption className="unseen">{caption}</caption>
      <tbody>
        {all.map(([mark, word, count]) => (
          <tr key={mark} data-mark={mark}>
            <th scope="row">
              <Mark kind={mark} /> {word}
            </th>
            <td className="tally-place" aria-hidden="true">
              <span className="tally-track">
                <span
                  className="tally-bar"
                  data-mark={mark}
                  style={{ inlineSize: `${turnout.eligible === 0 ? 0 : (count / turnout.eligible) * 100}%` }}
                />
              </span>
            </td>
            <td className="number">{number(count)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
