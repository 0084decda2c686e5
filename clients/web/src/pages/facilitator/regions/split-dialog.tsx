import "./split-dialog.css";
import { type FormEvent, useEffect, useId, useState } from "react";
import { SplitProposalDocument } from "../../../api/generated/split-dialog.js";
import { useNewQuestion } from "../../../features/breakout/board/board-question.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { Unreadable } from "../../../features/translation/unreadable.js";
import { locale, t } from "../../../messages/messages.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { LanguageChoice } from "../../../parts/languages/language-choice.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { type Choices, labelOf, planOf } from "./plan.js";
import { RegionRows } from "./region-rows.js";
import { StepFields, TotalField, type TypedSchedule, useSchedule } from "./schedule-fields.js";
import { type EarlierSplit, type FailedLead, type NewLead, useAppointing, useSplitting } from "./use-splitting.js";

const NO_CHOICES = JSON.stringify({ moves: {}, newNames: [] } satisfies Choices);

/** Everything is filled in, so one press splits. */
export default function SplitDialog({ itemId, onClose }: { readonly itemId: string } & Closable) {
  const report = useReportChange();
  const appoint = useAppointing();
  const [failed, setFailed] = useState<readonly FailedLead[]>([]);
  const finish = async (leads: readonly NewLead[]): Promise<void> => {
    const left = await appoint(leads);
    if (left.length > 0) return setFailed(left);
    report(t("split.done"), null);
    onClose();
  };
  if (failed.length > 0) return <FailedLeads leads={failed} onRetry={() => finish(failed)} onClose={onClose} />;
  return <Proposal itemId={itemId} onSplit={finish} onClose={onClose} />;
}

interface ProposalProps extends Closable {
  readonly itemId: string;
  readonly onSplit: (leads: readonly NewLead[]) => Promise<void>;
}

function Proposal({ itemId, onSplit, onClose }: ProposalProps) {
  const form = useId();
  const { plan, earlier, stored, choices, error, refetch } = useProposal(itemId);
  const typed = useSchedule(itemId);
  const { split, isBusy, problem } = useSplitting(itemId, earlier);
  useOvertaking(isBusy, onClose);
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const { schedule, fields } = typed;
    if (schedule.fault) return event.currentTarget.querySelector<HTMLElement>("[aria-invalid]")?.focus();
    if (!plan || isBusy || !event.currentTarget.reportValidity()) return;
    const leads = await split(plan, { plan: schedule.plan, minutes: schedule.minutes });
    if (!leads) return refetch();
    await onSplit(leads);
    for (const field of [stored, ...Object.values(fields)]) field.remove();
  };
  return (
    <Dialog
      wide
      title={t("split.title")}
      onClose={onClose}
      actions={
        <>
          <p className="split-hint small quiet">{t("split.clock")}</p>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form={form} className="button is-main" aria-disabled={isBusy || !plan}>
            {t("split.send", { count: plan?.meeting.length ?? 0 })}
          </button>
        </>
      }
    >
      <form id={form} className="form split-form" noValidate onSubmit={(event) => void submit(event)}>
        <Question earlier={earlier} typed={typed} />
      </form>
      <Problem message={problem} />
      {earlier.hasIdeas && <p className="notice">{t("split.again")}</p>}
      {plan ? (
        <RegionRows plan={plan} choices={choices} onChange={(next) => stored.write(JSON.stringify(next))} />
      ) : (
        <Loading error={error} retry={refetch} />
      )}
      <Names earlier={earlier} />
    </Dialog>
  );
}

/** It follows admissions: a delegation that is missing from the first split would get no region. */
function useProposal(itemId: string) {
  const { id } = useRoundTable().roundTable.conference;
  const { data, error, refetch } = useRoundTableQuery(SplitProposalDocument, { id, itemId, locale: locale() });
  const stored = useDraft(`regions of ${id}`, NO_CHOICES);
  const choices = JSON.parse(stored.text) as Choices;
  const plan = data?.conference ? planOf(data.conference, data.suggestedRegions, choices, locale()) : undefined;
  const copies = data?.node?.__typename === "AgendaItem" ? data.node.regionalItems : [];
  const earlier: EarlierSplit = {
    ...copies[0]?.breakout,
    hasIdeas: copies.some(({ breakout }) => breakout?.ideaCount),
  };
  return { plan, earlier, stored, choices, error, refetch };
}

/** Closes the dialog when a colleague has split the plenary. */
function useOvertaking(isBusy: boolean, onClose: () => void): void {
  const report = useReportChange();
  const isOvertaken = useRoundTable().roundTable.splitItem !== null && !isBusy;
  useEffect(() => {
    if (!isOvertaken) return;
    report(t("split.already"), null);
    onClose();
  }, [isOvertaken, report, onClose]);
}

function Question({ earlier, typed }: { readonly earlier: EarlierSplit; readonly typed: TypedSchedule }) {
  const { hasIdeas } = earlier;
  const { item, roundTable } = useRoundTable();
  const { question, language } = useNewQuestion();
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
      <TotalField {...typed} />
      {!hasIdeas && question.text.trim() !== "" && <LanguageChoice language={language} />}
      <StepFields {...typed} />
      {(!roundTable.isTranslated || question.text.trim() !== "") && <Unreadable typedIn={language.locale} />}
    </>
  );
}

function Names({ earlier }: { readonly earlier: EarlierSplit }) {
  const { names } = useNewQuestion(earlier.hidesNames);
  const hidesNames = names.text === "hidden";
  if (earlier.hasIdeas) return null;
  return (
    <div className="form">
      <label className="radio">
        <input type="checkbox" checked={hidesNames} onChange={() => names.write(hidesNames ? "shown" : "hidden")} />
        {t("action.hideNames")}
      </label>
    </div>
  );
}

interface FailedLeadsProps extends Closable {
  readonly leads: readonly FailedLead[];
  readonly onRetry: () => Promise<void>;
}

function FailedLeads({ leads, onRetry, onClose }: FailedLeadsProps) {
  const [isBusy, setBusy] = useState(false);
  const retry = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    await onRetry();
    setBusy(false);
  };
  return (
    <Dialog
      title={t("split.leadsFailed")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.close")}
          </button>
          <button type="button" className="button is-main" aria-disabled={isBusy} onClick={() => void retry()}>
            {t("split.appointAgain")}
          </button>
        </>
      }
    >
      {leads.map(({ person, message }) => (
        <p key={person.id} role="alert">
          <b>
            <bdi>{labelOf(person)}</bdi>
          </b>
          <br />
          {message}
        </p>
      ))}
      <p className="quiet">{t("split.leadsLater")}</p>
    </Dialog>
  );
}
