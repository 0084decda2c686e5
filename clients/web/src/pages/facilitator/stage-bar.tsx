import { ActionMenu } from "../../features/chair/action-menu.js";
import { usePanel } from "../../features/chair/panel-context.js";
import { useProgress } from "../../features/chair/progress.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { type Stage, STAGES } from "../../features/chair/stage.js";
import { t } from "../../messages/messages.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { Menu } from "../../parts/menu.js";
import { Agenda } from "./meeting/agenda.js";
import { useItemActions } from "./meeting/meeting-actions.js";

const ICONS: Readonly<Record<Stage, IconName>> = { ideas: "idea", priorities: "bars", text: "page", vote: "ballot" };

/** The item, and its four steps. Pressing one changes only what this page shows. */
export const StageBar = withErrorBoundary(function StageBar() {
  const { roundTable, item, draftId } = useRoundTable();
  const { stage: shown, situation, finished, showStage } = useProgress();
  const { close } = usePanel();
  const label = item ? (
    <>
      <span className="quiet">
        {t("agenda.itemOf", { number: item.position, count: roundTable.agendaItems.length })}
      </span>{" "}
      <bdi>{item.title}</bdi>
    </>
  ) : (
    t(roundTable.state === "CLOSED" ? "agenda.summary" : "agenda.title")
  );
  return (
    <div className="stage-bar">
      <Menu className="item-menu" label={label} onOpen={close}>
        {() => <Agenda />}
      </Menu>
      <ActionMenu subject={t("menu.item")} actions={useItemActions()} />
      <nav className="stages" aria-label={t("stage.title")}>
        {STAGES.map((stage) => {
          const isShown = stage === shown && Boolean(item ?? draftId);
          const isFinished = finished.includes(stage);
          return (
            <button
              key={stage}
              type="button"
              aria-current={isShown && "step"}
              data-finished={isFinished || undefined}
              data-room={(item?.state === "UNDER_DISCUSSION" && stage === situation.stage) || undefined}
              title={isFinished ? t("stage.finished") : undefined}
              onClick={() => (close(), showStage(stage))}
            >
              <Icon name={isFinished ? "check" : ICONS[stage]} />
              {t(`stage.${stage}`)}
            </button>
          );
        })}
      </nav>
    </div>
  );
});
