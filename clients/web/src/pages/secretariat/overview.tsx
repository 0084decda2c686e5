import { useCallback, useMemo, useState } from "react";
import { SecretariatDelegationsDocument, SecretariatRoundTablesDocument } from "../../api/generated/secretariat.js";
import { useApp } from "../../parts/app-context.js";
import { useNow } from "../../parts/use-now.js";
import { useQuery } from "../../parts/use-query.js";
import { locale, t } from "../../messages/messages.js";
import { RoundTableRow } from "./round-table-row.js";
import { shareSubscription } from "./share-subscription.js";
import { TaskItem } from "./task-item.js";
import { findTasks, type Sitting } from "./tasks.js";
import type { Conference } from "./types.js";

/** What needs the secretariat now, and all round tables at a glance. */
export function Overview({ conference }: { readonly conference: Conference }) {
  const variables = { id: conference.id };
  const [{ data }] = useQuery({ query: SecretariatRoundTablesDocument, variables });
  const [{ data: people }] = useQuery({
    query: SecretariatDelegationsDocument,
    variables: { ...variables, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const [sittings, setSittings] = useState<ReadonlyMap<string, Sitting>>(new Map());
  const update = useCallback(
    (sitting: Sitting) => setSittings((earlier) => new Map(earlier).set(sitting.id, sitting)),
    [],
  );
  const now = useNow();
  const transport = useTransport(conference.id);
  const { roundTables, ruleSet } = data?.conference ?? {};
  const delegations = people?.conference?.delegations;
  const pending = delegations?.filter(({ kind, credentials }) => kind === "MEMBER" && credentials === "PENDING") ?? [];
  const found = roundTables?.flatMap(({ id }) => sittings.get(id) ?? []) ?? [];
  const isComplete = delegations !== undefined && found.length === roundTables?.length;
  const tasks = findTasks({
    conference: conference.state,
    sittings: found,
    pendingIds: pending.map(({ id }) => id),
    now,
  });
  return (
    <>
      <h1>{isComplete ? t("task.title", { count: tasks.length }) : t("desk.overview")}</h1>
      {isComplete && tasks.length > 0 && (
        <ul className="sheet tasks">
          {tasks.map((task, index) => (
            <TaskItem
              key={JSON.stringify([task.kind, "sitting" in task && task.sitting.id, "text" in task && task.text.id])}
              task={task}
              isFirst={index === 0}
              conference={conference}
              delegations={pending}
            />
          ))}
        </ul>
      )}
      <h2>{t("lobby.title")}</h2>
      <div className="sheet">
        <table className="list glance">
          <thead>
            <tr>
              <th scope="col">{t("glance.table")}</th>
              <th scope="col">{t("glance.presence")}</th>
              <th scope="col">{t("glance.agenda")}</th>
              <th scope="col">{t("glance.now")}</th>
              <td />
            </tr>
          </thead>
          <tbody>
            {roundTables?.map(({ id, kind }) => (
              <RoundTableRow
                key={id}
                id={id}
                appointsIn={conference.myParticipation?.isSecretariat ? conference.id : null}
                needsTranslations={ruleSet!.bodies.some((one) => one.kind === kind && one.hasLanguageGate)}
                now={now}
                transport={transport}
                onChange={update}
              />
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}

/** The subscription that the rows share. When a drafting group is formed, it loads the list of round tables into the cache again. */
function useTransport(id: string) {
  const { api } = useApp();
  return useMemo(() => {
    const reload = (): void =>
      void api.urql.query(SecretariatRoundTablesDocument, { id }, { requestPolicy: "network-only" }).toPromise();
    return shareSubscription(api, id, reload);
  }, [api, id]);
}
