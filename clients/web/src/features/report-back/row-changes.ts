import { type Arrangement, type Choices, type Group, groupsOf, groupWith, titleOfGroup } from "./joins.js";

/** One mutation, with its input. */
export type RowChange =
  | { readonly kind: "delete"; readonly input: { readonly rowId: string } }
  | { readonly kind: "place"; readonly input: { readonly topicId: string; readonly rowId: string | null } }
  | { readonly kind: "create"; readonly input: { readonly topicIds: string[]; readonly titleFromId: string } };

type Row = Arrangement["rows"][number];

/**
 * Returns the mutations after which the server has what the chair sees. It asks only for what is missing, so after an
 * interruption it returns the rest. Topics leave a row before others enter, because a row takes one of each region.
 */
export function rowChanges(server: Arrangement, choices: Choices): RowChange[] {
  const groups = groupsOf(server, choices);
  const rowOf = new Map(groups.map((group) => [group, rowFor(server, group)]));
  const kept = new Set(rowOf.values());
  const leaving = server.rows.flatMap((row): RowChange[] => {
    if (!kept.has(row)) return [{ kind: "delete", input: { rowId: row.id } }];
    const others = row.topicIds.filter((id) => rowOf.get(groupWith(groups, id)!) !== row);
    return others.map((topicId) => ({ kind: "place", input: { topicId, rowId: null } }));
  });
  const entering = groups.flatMap((group): RowChange[] => {
    const { topicIds, titleId } = group;
    const row = rowOf.get(group);
    if (!row)
      return topicIds.length > 1 ? [{ kind: "create", input: { topicIds: [...topicIds], titleFromId: titleId } }] : [];
    const missing = topicIds.filter((id) => !row.topicIds.includes(id));
    return missing.map((topicId) => ({ kind: "place", input: { topicId, rowId: row.id } }));
  });
  return [...leaving, ...entering];
}

/** Returns the row that stays for a group: the one that it names, or one that has just its topics and its title. */
function rowFor(server: Arrangement, group: Group): Row | undefined {
  const { topicIds, titleId } = group;
  const isSame = (row: Row): boolean =>
    topicIds.length > 1 &&
    row.topicIds.length === topicIds.length &&
    row.topicIds.every((id) => topicIds.includes(id)) &&
    row.title === titleOfGroup(server, group);
  return server.rows.find(({ id }) => id === titleId) ?? server.rows.find(isSame);
}
