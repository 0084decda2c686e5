import "./split.css";
import { use, useEffect, useRef, useState } from "react";
import { Link } from "wouter";
import { FacilitatorCloseBreakoutDocument } from "../../../api/generated/facilitator-actions.js";
import { BringEverybodyBackDocument, RegionsBeforeReturnDocument } from "../../../api/generated/regions.js";
import { BoardContext } from "../../../features/breakout/board/board-context.js";
import { usePanel } from "../../../features/chair/panel-context.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { locale, t } from "../../../messages/messages.js";
import { useApp, useFeed } from "../../../parts/app-context.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { type Choices, countedIn, type OpenBallot, openBallotsIn } from "./ballot-fates.js";
import { finishBallots, ReturnBallots } from "./return-ballots.js";
import { type Copy, isDisputed, nameOfRegion, resultsOf, unfinishedIn } from "./unfinished.js";

/** Lists what is unfinished first, then what comes back. The regions go on working, so it asks again every two seconds. */
export default function ReturnDialog({ itemId, onClose }: { readonly itemId: string } & Closable) {
  const { roundTable } = useRoundTable();
  const { clock } = useApp();
  const { data, error, reload } = usePolledQuery(RegionsBeforeReturnDocument, { id: itemId, locale: locale() }, 2);
  const [choices, setChoices] = useState<Choices>({});
  const isOver = roundTable.splitItem?.id !== itemId;
  useEffect(() => void (isOver && onClose()), [isOver, onClose]);
  const all = data?.node?.__typename === "AgendaItem" ? data.node.regionalItems : undefined;
  const copies = all?.filter(({ id, roundTable: { splitItem } }) => splitItem?.id === id);
  const named = copies?.map((copy) => ({ ...copy, name: nameOfRegion(copy) }));
  const ballots = openBallotsIn(named ?? [], clock.now(), choices);
  const disputed = copies?.filter(isDisputed) ?? [];
  const action = useReturn(itemId, disputed.length > 0);
  const send = async (): Promise<null> => {
    // The return would be refused, so no ballot must end for it.
    if (copies) await action.run(disputed.length > 0 ? [] : ballots).finally(reload);
    return null;
  };
  const countedIds = countedIn(ballots);
  return (
    <FormDialog
      title={t("split.bringBack")}
      label={t("split.bringBack")}
      action={action}
      onSend={send}
      onClose={onClose}
    >
      {disputed.map((copy) => (
        <Disputed key={copy.id} copy={copy} />
      ))}
      <ReturnBallots ballots={ballots} onChoose={(id, fate) => setChoices({ ...choices, [id]: fate })} />
      {copies ? <Regions copies={copies} countedIds={countedIds} /> : <Loading error={error} retry={reload} />}
    </FormDialog>
  );
}

/** Ends the open ballots, and then the split. */
function useReturn(agendaItemId: string, hasDispute: boolean) {
  const { goTo } = useRoundTable();
  const openBreakoutId = useBreakoutToClose(agendaItemId);
  const { close } = usePanel();
  const feed = useFeed();
  const report = useReportChange();
  const send = useSend();
  const isRunning = useRef(false);
  const [state, setState] = useState({ isBusy: false, problem: null as string | null });
  // A refusal goes with its cause.
  useEffect(() => void (hasDispute || setState((earlier) => ({ ...earlier, problem: null }))), [hasDispute]);
  const bringBack = async (): Promise<string | null> => {
    const outcome = await send(BringEverybodyBackDocument, {
      input: { agendaItemId, bringsIdeas: true, showsTable: false },
    });
    if (outcome.kind !== "done") return outcome.message;
    if (openBreakoutId) await send(FacilitatorCloseBreakoutDocument, { input: { breakoutId: openBreakoutId } });
    report(t("return.done"), null);
    close();
    goTo({});
    feed.restart(); // the dialog closes with the new state, so that no step in between can be pressed
    return null;
  };
  const run = async (ballots: readonly OpenBallot[]): Promise<void> => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true, problem: null });
    const problem = (await finishBallots(send, ballots)) ?? (await bringBack());
    isRunning.current = false;
    setState({ isBusy: false, problem });
  };
  return { ...state, run };
}

/** Ideas that the plenary has collected before the split would cover the cards. An open ranking would close for good, so it stays. */
function useBreakoutToClose(agendaItemId: string): string | undefined {
  const board = use(BoardContext);
  if (board?.item.id !== agendaItemId) return undefined;
  const { id, isOpen, ranking } = board.breakout;
  return isOpen && !ranking?.isOpen ? id : undefined;
}

function Regions({ copies, countedIds }: { readonly copies: readonly Copy[]; readonly countedIds: readonly string[] }) {
  const regions = copies.map((copy) => ({
    id: copy.id,
    name: nameOfRegion(copy),
    unfinished: unfinishedIn(copy, countedIds),
    results: resultsOf(copy, countedIds),
  }));
  const behind = regions.filter(({ unfinished }) => unfinished.length > 0);
  const hasResults = regions.some(({ results }) => results.length > 0);
  return (
    <>
      {behind.length > 0 && (
        <section className="notice is-warning return-list">
          <h3>{t("return.unfinished")}</h3>
          <ul>
            {behind.map(({ id, name, unfinished }) => (
              <li key={id}>
                <b dir="auto">{name}</b> {unfinished.join(" ")}
              </li>
            ))}
          </ul>
          <p className="small">{t("return.stays")}</p>
        </section>
      )}
      <section className="return-list">
        <h3>{t(hasResults ? "return.results" : "return.noResults")}</h3>
        {hasResults && (
          <ul>
            {regions.map(({ id, name, results }) => (
              <li key={id}>
                <b dir="auto">{name}</b> {results.length > 0 ? results.join(" · ") : t("return.nothing")}
              </li>
            ))}
          </ul>
        )}
      </section>
      <p className="small quiet">{t("return.words")}</p>
    </>
  );
}

/** A request to annul a vote keeps everybody waiting, so this leads to it. */
function Disputed({ copy }: { readonly copy: Copy }) {
  const name = nameOfRegion(copy);
  return (
    <p className="notice is-wrong return-voting">
      {t("return.annulment", { name })}
      <Link className="button is-small" href={`/table/${copy.roundTable.id}`}>
        {t("glance.enter", { table: name })}
      </Link>
    </p>
  );
}
