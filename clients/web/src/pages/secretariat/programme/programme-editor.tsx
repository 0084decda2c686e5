import "../../../features/planning/planning.css";
import { useState } from "react";
import { ChangeProgrammeDocument, ProgrammePlanDocument } from "../../../api/generated/planning.js";
import { locale, t } from "../../../messages/messages.js";
import { idempotencyKey, useAction } from "../../../parts/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/dialog.js";
import { ErrorBoundary } from "../../../parts/error-boundary.js";
import { LoadingContent } from "../../../parts/loading.js";
import { useDraft } from "../../../parts/use-draft.js";
import { useQuery } from "../../../parts/use-query.js";
import { Programme, type Sitting } from "../../../features/programme/programme.js";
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
import { whenAndWhere } from "../../../features/planning/when-and-where.js";
import { Arrangement } from "../../../features/bilaterals/arrangement.js";

/**
 * The programme on the secretariat page. Changes are collected and saved in one step, so that two sittings can swap their rooms.
 * Until then they are a draft, which survives a reload.
 */
export function ProgrammeEditor({ id }: { readonly id: string }) {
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
  return <Editor plan={plan} reload={reload} />;
}

function Editor({ plan, reload }: { readonly plan: Plan; readonly reload: () => void }) {
  const openDialog = useDialogs();
  const action = useAction(ChangeProgrammeDocument);
  const draft = useDraft(`programme ${plan.id}`);
  const [isSaved, setSaved] = useState(false);
  const stored = identifySaved(draft.text === "" ? [] : (JSON.parse(draft.text) as Change[]), plan);
  const changes = rebaseChanges(stored, plan);
  const write = (next: readonly Change[]): void => {
    setSaved(false);
    draft.write(next.length === 0 ? "" : JSON.stringify(next));
  };
  const sittings = applyChanges(plan, changes, locale());
  const edit = (sittingId: string | null): void =>
    openDialog((close) => (
      <SittingDialog
        plan={plan}
        sittings={sittings}
        change={changeOf(plan, changes, sittingId)}
        onClose={close}
        onChange={(changed) => write(changed.reduce(addChange, stored))}
        changeOf={(other) => changeOf(plan, changes, other)}
      />
    ));
  return (
    <>
      <fieldset disabled={action.isBusy}>
        <Programme
          conference={{ ...plan, sittings }}
          extraOf={(sitting) => (
            <Extra
              sitting={sitting}
              change={changes.find((one) => one.id === sitting.id)}
              onEdit={() => edit(sitting.id)}
            />
          )}
        >
          <button type="button" className="button" onClick={() => edit(null)}>
            {t("plan.add")}
          </button>
        </Programme>
      </fieldset>
      <ErrorBoundary>
        <Arrangement conferenceId={plan.id} programmeVersion={plan.programmeVersion} />
      </ErrorBoundary>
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

/** Returns the change of a sitting, or one that does not change anything yet. Without an id, it adds a sitting. */
function changeOf(plan: Plan, changes: readonly Change[], id: string | null): Change {
  const known = changes.find((one) => one.id === id);
  const sitting = plan.sittings.find((one) => one.id === id);
  if (sitting) {
    const seen = valuesOf(sitting, plan);
    return { id: sitting.id, seen, values: known?.values ?? seen };
  }
  if (known) return known;
  return { id: `new ${idempotencyKey()}`, seen: null, values: NEW_SITTING };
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
        {t("plan.change")}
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
