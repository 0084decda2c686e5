import "../../../features/planning/planning.css";
import { useState } from "react";
import { Link } from "wouter";
import { ChangeProgrammeDocument, ProgrammePlanDocument } from "../../../api/generated/planning.js";
import { locale, t } from "../../../messages/messages.js";
import { idempotencyKey, useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { ToOverview } from "../../../parts/frame/to-overview.js";
import { findUntimed } from "../../../features/planning/needs-plan.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { hasSitting, type Sitting } from "../../../features/programme/entries.js";
import { Programme } from "../../../features/programme/programme.js";
import { useAskedDay } from "../../../features/programme/use-asked-day.js";
import { PROGRAMME_KINDS, useReloadAfterChanges } from "../../../features/programme/use-reload-after-changes.js";
import {
  addChange,
  applyChanges,
  type Change,
  identifySaved,
  noteSent,
  type Plan,
  rebaseChanges,
  type RebasedChange,
  type SittingValues,
  valuesOf,
} from "./programme-changes.js";
import { SaveBar } from "./save-bar.js";
import { SittingDialog } from "./sitting-dialog.js";
import { SpeakerSteps } from "./speaker-steps.js";
import { needsSpeakers, speakersPath, useSpeakerTools } from "./speaker-tools.js";
import { whenAndWhere } from "../../../features/planning/when-and-where.js";
import { Arrangement } from "../../../features/bilaterals/arrangement.js";

/**
 * The programme on the secretariat page. Changes are collected and saved in one step, so that two sittings can swap their rooms.
 * Until then they are a draft, which survives a reload.
 */
export function ProgrammeEditor({ id, path }: { readonly id: string; readonly path: string }) {
  const [{ data, error, fetching }, execute] = useQuery({
    query: ProgrammePlanDocument,
    variables: { id, locale: locale() },
    // A cached programme could have values that are older than its version.
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const plan = data?.conference;
  useReloadAfterChanges({ conference: plan, kinds: PROGRAMME_KINDS, reload, isLoading: fetching });
  if (!plan) return <LoadingContent error={error} retry={reload} />;
  return path === "speakers" ? <SpeakerSteps plan={plan} reload={reload} /> : <Editor plan={plan} reload={reload} />;
}

function Editor({ plan, reload }: { readonly plan: Plan; readonly reload: () => void }) {
  const openDialog = useDialogs();
  const times = useTimes();
  const [, showDay] = useAskedDay();
  const action = useAction(ChangeProgrammeDocument);
  const { stored, changes, write, isSaved, setSaved } = useChanges(plan);
  const sittings = applyChanges(plan, changes, locale());
  const edit = (change: Change, day: string | null): void =>
    openDialog((close) => (
      <SittingDialog
        plan={plan}
        sittings={sittings}
        change={change}
        day={day ?? plan.startsOn}
        onClose={close}
        onChange={(changed) => {
          write(changed.reduce(addChange, stored));
          const { startsAt } = changed[0]!.values;
          showDay(startsAt && times.date(startsAt));
        }}
        changeOf={(other) => changeOf(plan, changes, other)}
      />
    ));
  const untimed = findUntimed(
    plan.roundTables.filter(({ state }) => state === "SCHEDULED"),
    sittings,
  );
  const setTime = (roundTableId: string, date: string | null): void => {
    const sitting = sittings.find(({ roundTable, isCancelled }) => roundTable?.id === roundTableId && !isCancelled);
    edit(sitting ? changeOf(plan, changes, sitting.id) : newChange(roundTableId), date);
  };
  const nextStep = (date: string | null) =>
    untimed ? (
      <button type="button" className="button is-main" onClick={() => setTime(untimed.id, date)}>
        {t("plan.setTimeOf", { title: untimed.title })}
      </button>
    ) : (
      isSaved && <ToOverview conferenceId={plan.id} />
    );
  const tools = {
    ...useSpeakerTools(plan, reload),
    ofDay: (date: string | null) => (
      <>
        <DayTools plan={plan} onAdd={() => edit(newChange(null), date)} />
        {changes.length === 0 && nextStep(date)}
      </>
    ),
    ofEntry: (entry: Sitting) => (
      <Extra
        sitting={entry}
        change={changes.find(({ id }) => id === entry.id)}
        onEdit={() => edit(hasSitting(entry) ? changeOf(plan, changes, entry.id) : newChange(entry.id), null)}
      />
    ),
  };
  return (
    <>
      <fieldset className="plan-programme" disabled={action.isBusy}>
        <Programme conference={{ ...plan, sittings }} tools={tools}>
          <Arrangement conferenceId={plan.id} programmeVersion={plan.programmeVersion} />
        </Programme>
      </fieldset>
      <SaveBar
        plan={plan}
        changes={changes}
        action={action}
        isSaved={isSaved}
        onDiscard={() => write([])}
        onSend={() => write(noteSent(stored, plan))}
        onFailed={reload}
        onSaved={() => {
          write([]);
          setSaved(true);
          reload();
        }}
      />
    </>
  );
}

function useChanges(plan: Plan) {
  const draft = useDraft(`programme ${plan.id}`);
  const [isSaved, setSaved] = useState(false);
  const stored = identifySaved(draft.text === "" ? [] : (JSON.parse(draft.text) as Change[]), plan);
  const write = (next: readonly Change[]): void => {
    setSaved(false);
    draft.write(next.length === 0 ? "" : JSON.stringify(next));
  };
  return { stored, changes: rebaseChanges(stored, plan), write, isSaved, setSaved };
}

const NEW_SITTING: SittingValues = {
  roundTableId: null,
  kind: "MEETING",
  titles: {},
  room: "",
  startsAt: null,
  endsAt: null,
  interpretation: [],
  isCancelled: false,
  bilateralTables: 0,
};

const newChange = (roundTableId: string | null): Change => ({
  id: `new ${idempotencyKey()}`,
  seen: null,
  values: { ...NEW_SITTING, roundTableId },
});

/** Returns the change of a sitting, or one that does not change anything yet. */
function changeOf(plan: Plan, changes: readonly Change[], id: string): Change {
  const known = changes.find((one) => one.id === id);
  const sitting = plan.sittings.find((one) => one.id === id);
  if (!sitting) return known ?? newChange(null);
  const seen = valuesOf(sitting, plan);
  return { id, seen, values: known?.values ?? seen };
}

function DayTools({ plan, onAdd }: { readonly plan: Plan; readonly onAdd: () => void }) {
  return (
    <>
      {plan.roundTables.some(needsSpeakers) && (
        <Link className="button" href={speakersPath(plan)}>
          {t("speakerSteps.open")}
        </Link>
      )}
      <button type="button" className="button" onClick={onAdd}>
        {t("plan.add")}
      </button>
    </>
  );
}

interface ExtraProps {
  readonly sitting: Sitting;
  readonly change: RebasedChange | undefined;
  readonly onEdit: () => void;
}

/** What the secretariat sees and does at a sitting. */
function Extra({ sitting, change, onEdit }: ExtraProps) {
  const times = useTimes();
  return (
    <>
      {change && <span className="state-mark is-unsaved">{t("plan.unsaved")}</span>}
      <button type="button" className="button is-small" onClick={onEdit}>
        {t(hasSitting(sitting) ? "plan.change" : "plan.setTime")}
        <span className="unseen"> {sitting.title}</span>
      </button>
      {change?.changedByOthers && (
        <p className="small plan-others">
          {t("plan.changedByOthers")} <bdi>{whenAndWhere(change.changedByOthers, times)}</bdi>
        </p>
      )}
    </>
  );
}
