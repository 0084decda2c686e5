import {
  FacilitatorCancelBallotDocument,
  FacilitatorOpenBallotDocument,
  FacilitatorShowPriorityTableDocument,
} from "../../../api/generated/facilitator-actions.js";
import type { Row } from "../../../features/chair/endorsement.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { useProgress } from "../../../features/chair/progress.js";
import { majorityFor } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { inTurn, openingKey } from "../../../features/chair/several-ballots.js";
import { useUndo } from "../../../features/chair/undo.js";
import { useTwins } from "../../../features/twins/use-twins.js";
import { list as listOf } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { isListMode } from "../../../parts/ballot/joint-ballots.js";
import { majorityLabel } from "../../../parts/ballot/majority-label.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { noQuorumSentence } from "../../../parts/round-table/quorum.js";
import { Choice, termsOf, useRules } from "../ballot/ballot-terms.js";

/** Opens a ballot on each of these texts, with Undo. Roll-call and secret ballots go one at a time. */
export function OpenStep({ rows }: { readonly rows: readonly Row[] }) {
  const { roundTable, item, goTo } = useRoundTable();
  const { list, stage } = useProgress();
  const { twinsOf } = useTwins(item);
  const { ruleSet, rules } = useRules();
  const chosen = useDraft(`mode under ${item!.id}`, rules?.mode ?? "RECORDED");
  const modes = rules?.modes.filter(isListMode) ?? [];
  const running = list.rows.find(({ standing }) => standing === "running")?.ballot;
  const mode = running?.mode ?? modes.find((allowed) => allowed === chosen.text) ?? rules?.mode ?? "RECORDED";
  const majority = majorityFor(null, rules);
  const open = useOpening(termsOf(mode, majority, rules?.tallyVisibility ?? "TURNOUT"));
  if (!isListMode(mode))
    return (
      <NextButton
        label={t("endorse.oneByOne")}
        note={<p className="quiet">{t("endorse.oneByOneWords", { mode: enumLabel("mode", mode) })}</p>}
        onPress={() => goTo({ textId: rows[0]!.id, stage: "vote" })}
      />
    );
  const similar = rows.filter(({ id }) => twinsOf(id).length > 0).map(({ title }) => title);
  const warning = roundTable.quorum.isMet
    ? similar.length > 0 && t("endorse.hasTwins", { texts: listOf(similar) })
    : noQuorumSentence(roundTable.quorum);
  const rule = ruleSet.majorities.find(({ name }) => name === majority);
  const summary = [mode !== "CONSENSUS" && majorityLabel(majority, rule), enumLabel("mode", mode)];
  return (
    <NextButton
      label={t(running ? "endorse.openRest" : "endorse.open", { count: rows.length })}
      subject={rows.map(({ id, version }) => `${id} ${version}`).join()}
      isBusy={!list.isCurrent && !running}
      note={
        <p className="step-choice">
          {warning && <span className="obstacle">{warning}</span>}
          {stage !== "vote" && (
            <button type="button" className="button is-plain" onClick={() => goTo({ stage: "vote" })}>
              {t("endorse.read")}
            </button>
          )}
        </p>
      }
      summary={running ? undefined : summary.filter(Boolean).join(" · ")}
      onPress={() => open(rows)}
    >
      <Choice label={t("opening.mode")} kind="mode" value={mode} of={modes} onChoose={chosen.write} />
    </NextButton>
  );
}

/** Returns a function that opens the ballots. A refused text stays out. What got no response is left for the next press. */
function useOpening(terms: ReturnType<typeof termsOf>): (rows: readonly Row[]) => Promise<void> {
  const { item, goTo } = useRoundTable();
  const { intent, setIntent, setRefusals } = useProgress().list;
  const { report } = useUndo();
  const send = useSend();
  const { id: agendaItemId, showsPriorityTable } = item!;
  const showTable = (isShown: boolean): Promise<unknown> =>
    send(FacilitatorShowPriorityTableDocument, { input: { agendaItemId, isShown } });
  return async (rows) => {
    const [openedIds, refusals]: [string[], Record<string, string>] = [[], {}];
    const wanted = { ...intent, ...Object.fromEntries(rows.map(({ id, ballotCount }) => [id, ballotCount])) };
    setIntent(wanted);
    setRefusals({});
    goTo({}, { replace: true });
    const last = await inTurn(rows, async ({ id, version, ballotCount }) => {
      const input = {
        recommendationId: id,
        expectedVersion: version,
        ...terms,
        idempotencyKey: openingKey(id, ballotCount),
      };
      const outcome = await send(FacilitatorOpenBallotDocument, { input });
      if (outcome.kind === "done") openedIds.push(outcome.success.ballot.id);
      if (outcome.kind === "refused") refusals[id] = outcome.message;
      return outcome;
    });
    setRefusals(refusals);
    if (last.kind === "unanswered") return report({ text: last.message, undo: null, isRefusal: true });
    setIntent(null);
    if (showsPriorityTable && openedIds.length > 0) await showTable(false);
    const cancel = (ballotId: string) =>
      send(FacilitatorCancelBallotDocument, { input: { ballotId, reason: t("cancel.byUndo") } });
    const undo = async () => {
      if (showsPriorityTable) await showTable(true);
      return inTurn(openedIds, cancel);
    };
    const [text, isRefusal] = last.kind === "done" ? [t("endorse.opened"), false] : [last.message, true];
    report({ text, isRefusal, undo: openedIds.length > 0 ? undo : null });
  };
}
