import { Fragment } from "react";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { AmendmentButtons } from "../corrections/lazy-corrections.js";
import { Count } from "./brackets.js";
import { useDesk } from "./chair-context.js";
import { mayAgree } from "./drafting-step.js";
import { headingOf, someOf } from "./labels.js";
import type { Change } from "./outline.js";

/** The changes to the paragraph in focus: who supports and opposes each, and how staff can put it right. */
export function Positions({
  changes,
  next,
}: {
  readonly changes: readonly Change[];
  readonly next: Change | undefined;
}) {
  const { seats } = useRoundTable();
  const { text } = useDesk().outline;
  const names = (ids: readonly string[]) => {
    const all = ids.flatMap((id) => (seats.has(id) ? nameOf(seats.get(id)!.delegation) : []));
    if (someOf(all) === list(all)) return <small>{list(all)}</small>;
    return (
      <details>
        <summary>
          <small>{someOf(all)}</small>
        </summary>
        <small>{list(all)}</small>
      </details>
    );
  };
  return (
    <table className="positions">
      <thead className="unseen">
        <tr>
          <th scope="col">{t("drafting.change")}</th>
          <th scope="col">{t("drafting.stance.SUPPORT")}</th>
          <th scope="col">{t("drafting.stance.OPPOSE")}</th>
        </tr>
      </thead>
      <tbody>
        {changes.map((change) => {
          const { id, supporterIds, opponentIds } = change.amendment;
          const { words, note } = headingOf(change);
          return (
            <Fragment key={id}>
              <tr data-next={change === next || undefined}>
                <th scope="row">
                  <bdi>{words}</bdi>
                  <small>{note}</small>
                </th>
                <td>
                  <Count stance="SUPPORT" count={supporterIds.length} />
                  {names(supporterIds)}
                </td>
                <td>
                  <Count stance="OPPOSE" count={opponentIds.length} />
                  {mayAgree(change) ? <small>{t("drafting.mayAgree")}</small> : names(opponentIds)}
                </td>
              </tr>
              {change.amendments.map((one) => (
                <tr key={one.id} className="proposer" data-next={change === next || undefined}>
                  <td colSpan={3}>
                    <bdi>{nameOf(one.proposedBy)}</bdi> <AmendmentButtons amendment={one} textId={text.id} isStaff />
                  </td>
                </tr>
              ))}
            </Fragment>
          );
        })}
      </tbody>
    </table>
  );
}
