import { use } from "react";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { nameOf } from "../../parts/names.js";
import { useSettled } from "../../parts/step-button.js";
import { NotAdmissibleDialog } from "../chair/not-admissible-dialog.js";
import { OpenPollContext } from "../chair/open-poll.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { numberOf, useText } from "../chair/text-query.js";
import { Count } from "./brackets.js";
import { useDesk } from "./chair-context.js";
import { type Amendment, withoutPosition } from "./drafting-state.js";
import { isInterrupted, isReadyToAgree, mayAgree, obstacleToDrafting } from "./drafting-step.js";
import { headingOf, nameOfChange, someOf } from "./labels.js";
import type { Change } from "./outline.js";
import { useChairActions } from "./use-chair-actions.js";
import { AmendmentButtons } from "../corrections/buttons.js";

interface PositionsProps extends WithPageParts {
  readonly changes: readonly Change[];
  readonly next: Change | undefined;
}

/** The changes to the paragraph in focus: who supports, opposes or is silent on each, and the steps that concern it. */
export function Positions({ changes, next, page }: PositionsProps) {
  const { roundTable } = useRoundTable();
  const { outline } = useDesk();
  return (
    <table className="positions">
      <thead className="unseen">
        <tr>
          <th scope="col">{t("drafting.change")}</th>
          <th scope="col">{t("drafting.stance.SUPPORT")}</th>
          <th scope="col">{t("drafting.stance.OPPOSE")}</th>
        </tr>
      </thead>
      {changes.map((change) => {
        const { id, supporterIds, opponentIds } = change.amendment;
        const { words, note } = headingOf(change);
        const silent = withoutPosition(change.amendment, roundTable.seats);
        return (
          <tbody key={id} data-next={change === next || undefined}>
            <tr>
              <th scope="row">
                <bdi>{words}</bdi>
                <small>{note}</small>
              </th>
              <td>
                <Count stance="SUPPORT" count={supporterIds.length} />
                <Names ids={supporterIds} />
              </td>
              <td>
                <Count stance="OPPOSE" count={opponentIds.length} />
                {isReadyToAgree(change, outline) && roundTable.quorum.isMet ? (
                  <small>{t("drafting.mayAgree")}</small>
                ) : (
                  <Names ids={opponentIds} />
                )}
              </td>
            </tr>
            <tr className="row-steps">
              <td colSpan={3}>
                <div>
                  <div className="silent">
                    <strong>{t("drafting.silent", { count: silent.length })}</strong>
                    <Names ids={silent} />
                  </div>
                  <ChangeSteps change={change} page={page} />
                </div>
              </td>
            </tr>
            {change.amendments.map((one) => (
              <Proposer key={one.id} amendment={one} />
            ))}
          </tbody>
        );
      })}
    </table>
  );
}

function Names({ ids }: { readonly ids: readonly string[] }) {
  const { seats } = useRoundTable();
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
}

/** With these, the chair decides the changes in another order than the next step does, or agrees one that the room accepts aloud. */
function ChangeSteps({ change, page }: WithPageParts & { readonly change: Change }) {
  const desk = useDesk();
  const { roundTable, mayPreside } = useRoundTable();
  const { text } = useText(desk.outline.text.id);
  const { agree } = useChairActions();
  const openDialog = useDialogs();
  const { id } = change.amendment;
  const version = desk.outline.text.currentVersion.number;
  // After an agreement the rows move up, and a second click would meet the next one.
  const isSettled = useSettled(`${version} ${desk.outline.focus?.changes.indexOf(change)}`);
  const hasOpenPoll = use(OpenPollContext);
  if (!mayPreside || isInterrupted(roundTable, hasOpenPoll)) return null;
  const may = (kind: "agree" | "vote"): boolean => !obstacleToDrafting({ kind }, roundTable, text);
  const details = text?.currentVersion.number === version && text.amendments.find((one) => one.id === id);
  const name = `${nameOfChange(change)} (${numberOf(change.amendment)})`;
  return (
    <div role="group" aria-label={t("drafting.stepsOn", { change: name })}>
      {mayAgree(change) && may("agree") && (
        <button
          type="button"
          className="button is-small"
          aria-disabled={!isSettled}
          onClick={() => isSettled && void agree(desk, change)}
        >
          {t("drafting.agree")}
        </button>
      )}
      {may("vote") && (
        <button
          type="button"
          className="button is-small"
          aria-disabled={!details}
          onClick={() =>
            details && openDialog((close) => <page.VoteDialog text={text} amendmentId={id} onClose={close} />)
          }
        >
          {t("drafting.vote")}
        </button>
      )}
    </div>
  );
}

/** The ways back from a slip in one amendment. */
function Proposer({ amendment }: { readonly amendment: Amendment }) {
  const { text } = useDesk().outline;
  const { mayPreside } = useRoundTable();
  const openDialog = useDialogs();
  const ruleOut = (): void => openDialog((close) => <NotAdmissibleDialog amendment={amendment} onClose={close} />);
  return (
    <tr className="proposer">
      <td colSpan={3}>
        <bdi>{nameOf(amendment.proposedBy)}</bdi> <AmendmentButtons amendment={amendment} textId={text.id} isStaff />
        {mayPreside && (
          <button type="button" className="button is-small is-plain" onClick={ruleOut}>
            {t("change.notAdmissible")}
          </button>
        )}
      </td>
    </tr>
  );
}
