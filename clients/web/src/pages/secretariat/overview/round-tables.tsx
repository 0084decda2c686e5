import "./overview.css";
import { useCallback, useMemo, useState } from "react";
import { Link } from "wouter";
import { SecretariatRoundTablesDocument } from "../../../api/generated/secretariat.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { useApp } from "../../../parts/app-context.js";
import { useNow } from "../../../parts/use-now.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { t } from "../../../messages/messages.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { Empty } from "../../../parts/empty.js";
import { RoundTableRow, type WatchedSitting } from "./round-table-row.js";
import { shareSubscription } from "./share-subscription.js";
import { TaskGroup, type TaskGroupProps } from "./task-group.js";
import { findTasks, groupTasks } from "./tasks.js";
import type { Conference } from "../parts/types.js";
import { leavesChairing } from "../../../parts/demo-visit.js";
import { needingPlan } from "../../../features/planning/needs-plan.js";
import { useWall } from "../../../features/wall/use-wall.js";
import { Wall } from "../../../features/wall/wall.js";
import { usePeople } from "./use-people.js";

interface RoundTablesProps {
  readonly conference: Conference;
  /** False beside a checklist, which has the next step. */
  readonly withTasks: boolean;
}

/** The regions that are meeting, all round tables at a glance, and what needs the secretariat now. The tasks come last, so that no row moves when one arises. */
export function RoundTables({ conference, withTasks }: RoundTablesProps) {
  const variables = { id: conference.id };
  const [{ data, error }, refetch] = useQuery({ query: SecretariatRoundTablesDocument, variables });
  const [sittings, setSittings] = useState<ReadonlyMap<string, WatchedSitting>>(new Map());
  const update = useCallback(
    (sitting: WatchedSitting) => setSittings((earlier) => new Map(earlier).set(sitting.id, sitting)),
    [],
  );
  const now = useNow();
  const transport = useTransport(conference.id);
  const { roundTables, ruleSet } = data?.conference ?? {};
  const { people } = usePeople(conference.id);
  const found = roundTables?.flatMap(({ id }) => sittings.get(id) ?? []) ?? [];
  const isSecretariat = Boolean(conference.myParticipation?.isSecretariat);
  const splitPlenary = isSecretariat && found.find(({ isSplit, isOnWall }) => isSplit && !isOnWall);
  const planned = needingPlan(roundTables ?? []);
  const regionalIds =
    roundTables?.flatMap((table) => (table.kind === "REGIONAL" && !planned.includes(table) ? table.id : [])) ?? [];
  const isComplete = people !== null && found.length === roundTables?.length;
  return (
    <>
      {!roundTables && <LoadingContent error={error} retry={() => refetch()} />}
      {roundTables?.length === 0 && <Empty title={t("overview.noTable")}>{t("overview.noTableWords")}</Empty>}
      {splitPlenary && (
        <p className="notice desk-buttons">
          {t("split.meeting")}
          <Link className="button" href={`/table/${splitPlenary.id}`}>
            {t("split.toWall")}
          </Link>
        </p>
      )}
      <Regions regions={found.filter(({ isOnWall }) => isOnWall)} mayLead={isSecretariat && !leavesChairing()} />
      {roundTables && roundTables.length > 0 && (
        <div className="sheet">
          <table className="list glance">
            <Columns />
            <tbody>
              {roundTables.map(({ id, kind }) => (
                <RoundTableRow
                  key={id}
                  id={id}
                  appointsIn={isSecretariat ? conference.id : null}
                  mayReopen={isSecretariat && conference.conclusionsPublishedAt === null}
                  needsTranslations={ruleSet!.bodies.some((one) => one.kind === kind && one.hasLanguageGate)}
                  now={now}
                  transport={transport}
                  onChange={update}
                />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {withTasks && isComplete && (
        <Tasks
          tasks={findTasks({ ...people, conference: conference.state, sittings: found, regionalIds, now })}
          conference={conference}
          delegations={people.pending}
        />
      )}
    </>
  );
}

function Tasks({ tasks, ...props }: Omit<TaskGroupProps, "isFirst">) {
  // Credentials officers can do nothing about the other tasks.
  const isSecretariat = props.conference.myParticipation?.isSecretariat;
  const groups = groupTasks(tasks.filter(({ kind }) => isSecretariat || kind === "EXAMINE_CREDENTIALS"));
  return (
    <>
      <h2>{t("task.title", { count: groups.length })}</h2>
      {groups.length === 0 && <p className="quiet">{t("task.noneWords")}</p>}
      <ul className="sheet tasks">
        {groups.map((equal, index) => (
          <TaskGroup key={equal[0]!.kind} {...props} tasks={equal} isFirst={index === 0} />
        ))}
      </ul>
    </>
  );
}

function Columns() {
  return (
    <thead>
      <tr>
        <th scope="col">{t("glance.table")}</th>
        <th scope="col">{t("glance.presence")}</th>
        <th scope="col">{t("glance.agenda")}</th>
        <th scope="col">{t("glance.speaker")}</th>
        <th scope="col">{t("glance.now")}</th>
        <td />
      </tr>
    </thead>
  );
}

/** The subscription that the rows share. When a drafting group is formed, it loads the list of round tables into the cache again. */
function useTransport(id: string) {
  const { api } = useApp();
  return useMemo(() => {
    const reload = (): void => void queryServer(api.urql, SecretariatRoundTablesDocument, { id }, Infinity);
    return shareSubscription(api, id, reload);
  }, [api, id]);
}

/** The wall renders every second, which the table need not do. */
function Regions({ regions, mayLead }: { readonly regions: readonly WatchedSitting[]; readonly mayLead: boolean }) {
  return <Wall wall={useWall(regions)} mayLead={mayLead} />;
}
