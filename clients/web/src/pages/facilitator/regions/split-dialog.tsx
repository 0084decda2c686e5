import "./split.css";
import { type FormEvent, useEffect, useId, useState } from "react";
import { MoveToRegionDocument, SplitIntoRegionsDocument, SplitPlanDocument } from "../../../api/generated/regions.js";
import { useNewQuestion } from "../../../features/breakout/board-question.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { Dialog } from "../../../parts/dialog.js";
import type { Closable } from "../../../parts/form-dialog.js";
import { LanguageChoice } from "../../../parts/language-choice.js";
import { LimitedInput } from "../../../parts/limited-field.js";
import { Loading } from "../../../parts/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/use-draft.js";
import { usePolledQuery } from "../../../parts/use-polled-query.js";
import { type Choices, type Plan, planOf, regionsInput } from "./plan.js";
import { RegionRows } from "./region-rows.js";

const NO_CHOICES = JSON.stringify({ moves: {}, newNames: [] } satisfies Choices);

/** Everything is filled in, so one press splits. */
export default function SplitDialog({ itemId, onClose }: { readonly itemId: string } & Closable) {
  const { conference, splitItem } = useRoundTable().roundTable;
  const form = useId();
  const report = useReportChange();
  const { data, error, reload } = usePolledQuery(SplitPlanDocument, { id: conference.id, itemId, locale: locale() }, 0);
  const stored = useDraft(`regions of ${conference.id}`, NO_CHOICES);
  const choices = JSON.parse(stored.text) as Choices;
  const plan = data?.conference && planOf(data.conference, data.suggestedRegions, choices, locale());
  const copies = data?.node?.__typename === "AgendaItem" ? data.node.regionalItems : [];
  const earlier: EarlierSplit = {
    ...copies[0]?.breakout,
    hasIdeas: copies.some(({ breakout }) => breakout?.ideaCount),
  };
  const { split, isBusy, problem } = useSplitting(itemId, earlier);
  const isOvertaken = splitItem !== null && !isBusy;
  useEffect(() => {
    if (!isOvertaken) return;
    report(t("split.already"), null);
    onClose();
  }, [isOvertaken, report, onClose]);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (!plan || isBusy) return;
    if (!(await split(plan))) return reload();
    stored.remove();
    report(t("split.done"), null);
    onClose();
  };
  return (
    <Dialog
      wide
      title={t("split.title")}
      onClose={onClose}
      actions={
        <>
          <p className="split-hint small quiet">{t("split.phonesMove")}</p>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form={form} className="button is-main" aria-disabled={isBusy || !plan}>
            {t("split.send", { count: plan?.meeting.length ?? 0 })}
          </button>
        </>
      }
    >
      <form id={form} className="form split-form" onSubmit={(event) => void submit(event)}>
        <Question itemId={itemId} earlier={earlier} />
      </form>
      {earlier.hasIdeas && <p className="notice">{t("split.again")}</p>}
      {plan ? (
        <RegionRows plan={plan} choices={choices} onChange={(next) => stored.write(JSON.stringify(next))} />
      ) : (
        <Loading error={error} retry={reload} />
      )}
      <Problem message={problem} />
    </Dialog>
  );
}

const useMinutes = (itemId: string) => useDraft(`minutes of regions on ${itemId}`, "45");

/** What the regions keep from an earlier split of the item. The first idea fixes the question, and whether names are hidden. */
interface EarlierSplit {
  readonly hasIdeas: boolean;
  readonly question?: string | null;
  readonly hidesNames?: boolean;
}

function Question({ itemId, earlier }: { readonly itemId: string; readonly earlier: EarlierSplit }) {
  const { hasIdeas } = earlier;
  const { item } = useRoundTable();
  const { question, language, names } = useNewQuestion(earlier.hidesNames);
  const minutes = useMinutes(itemId);
  const hidesNames = names.text === "hidden";
  return (
    <>
      <label>
        {t("split.question")}
        <LimitedInput
          limit={200}
          dir="auto"
          autoComplete="off"
          placeholder={earlier.question ?? item?.title}
          readOnly={hasIdeas}
          value={hasIdeas ? (earlier.question ?? "") : question.text}
          onChange={({ target }) => question.write(target.value)}
        />
      </label>
      <label>
        {t("split.minutes")}
        <input
          type="number"
          min={1}
          max={1440}
          value={minutes.text}
          onChange={({ target }) => minutes.write(target.value)}
        />
      </label>
      {!hasIdeas && question.text.trim() !== "" && <LanguageChoice language={language} />}
      {!hasIdeas && (
        <label className="radio">
          <input type="checkbox" checked={hidesNames} onChange={() => names.write(hidesNames ? "shown" : "hidden")} />
          {t("action.hideNames")}
        </label>
      )}
    </>
  );
}

interface Splitting {
  /** Resolves to whether the regions meet as asked. Then it stays busy. */
  readonly split: (plan: Plan) => Promise<boolean>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

function useSplitting(agendaItemId: string, { hasIdeas, hidesNames }: EarlierSplit): Splitting {
  const { question, language, names } = useNewQuestion(hidesNames);
  const minutes = useMinutes(agendaItemId);
  const [moving, splitting] = [useAction(MoveToRegionDocument), useAction(SplitIntoRegionsDocument)];
  const [isBusy, setBusy] = useState(false);
  const [hasMoved, setMoved] = useState(false);
  const send = async (plan: Plan): Promise<boolean> => {
    for (const input of plan.moved) {
      if ((await moving.run({ input }))?.kind !== "done") return false;
      setMoved(true);
    }
    const asked = hasIdeas ? "" : question.text.trim();
    const input = {
      agendaItemId,
      regions: regionsInput(plan),
      ...(asked && { question: asked, locale: language.locale }),
      hidesNames: hasIdeas ? null : names.text === "hidden",
      minutes: minutes.text === "" ? null : Number(minutes.text),
      clearsEarlyCheckIns: true,
    };
    const outcome = await splitting.run({ input });
    if (outcome?.kind !== "done") return false;
    // The request also succeeds if that of a colleague has arrived a moment earlier.
    const copy = outcome.success.agendaItem.regionalItems.find(({ roundTable }) => roundTable.splitItem);
    if (input.hidesNames !== null && copy?.breakout?.hidesNames !== input.hidesNames) return false;
    for (const field of [question, language, names, minutes]) field.remove();
    return true;
  };
  const split = async (plan: Plan): Promise<boolean> => {
    setBusy(true);
    const isDone = await send(plan);
    if (!isDone) setBusy(false);
    return isDone;
  };
  const problem = moving.problem ?? splitting.problem;
  return { split, isBusy, problem: problem && hasMoved ? `${problem} ${t("split.movesStay")}` : problem };
}
