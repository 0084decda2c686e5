/** Which priorities share a row: those that the server has joined, changed by what the chair has chosen and not sent yet. */

export interface Group {
  readonly topicIds: readonly string[];
  /** The topic whose title the row gets, or the arranged row that stays with its title. */
  readonly titleId: string;
}

/** It has only ids, so the browser stores no words of an idea. */
export interface Choices {
  /** They replace what the server has for their topics. A group of one takes its topic out of any row. */
  readonly groups: readonly Group[];
  /** Joins that were taken back, and can be ticked again. */
  readonly unticked: readonly Group[];
}

/** What the server has. */
export interface Arrangement {
  /** All reported topics, card by card. */
  readonly topics: ReadonlyMap<string, { readonly regionId: string; readonly title: string }>;
  /** The arranged rows that have a topic. */
  readonly rows: readonly { readonly id: string; readonly title: string; readonly topicIds: readonly string[] }[];
}

export const NO_CHOICES: Choices = { groups: [], unticked: [] };

/** Returns a group for every topic; most have no other. */
export function groupsOf(server: Arrangement, choices: Choices): Group[] {
  const chosen = stillValid(server, choices.groups);
  const isFree = (taken: readonly Group[]) => (id: string) => !groupWith(taken, id);
  const stored = server.rows
    .filter(({ id }) => chosen.every(({ titleId }) => titleId !== id))
    .map(({ id, topicIds }) => ({ topicIds: topicIds.filter(isFree(chosen)), titleId: id }))
    .filter(({ topicIds }) => topicIds.length > 0);
  const joined = [...chosen, ...stored];
  return [...joined, ...[...server.topics.keys()].filter(isFree(joined)).map(alone)];
}

/** A new report replaces the topics of a region, an idea can be erased, and a colleague can delete a row. */
export function stillValid({ topics, rows }: Arrangement, groups: readonly Group[]): Group[] {
  return groups.flatMap((group) => {
    const topicIds = group.topicIds.filter((id) => topics.has(id));
    const hasTitle = topicIds.includes(group.titleId) || rows.some(({ id }) => id === group.titleId);
    return topicIds.length === 0 ? [] : { topicIds, titleId: hasTitle ? group.titleId : topicIds[0]! };
  });
}

export const groupWith = (groups: readonly Group[], topicId: string): Group | undefined =>
  groups.find(({ topicIds }) => topicIds.includes(topicId));

export const titleOfGroup = ({ topics, rows }: Arrangement, { titleId }: Group): string =>
  (topics.get(titleId) ?? rows.find(({ id }) => id === titleId)!).title;

/** Returns both as one, with the title of a row that exists, or else of the first join. Null if a region is in both. */
export function joined({ topics }: Arrangement, first: Group, second: Group): Group | null {
  const topicIds = [...first.topicIds, ...second.topicIds];
  if (new Set(topicIds.map((id) => topics.get(id)!.regionId)).size < topicIds.length) return null;
  const both = [first, second];
  const named = both.find(({ titleId }) => !topics.has(titleId)) ?? both.find((group) => group.topicIds.length > 1);
  return { topicIds, titleId: (named ?? first).titleId };
}

/** Returns the choices with these groups in the place of those that had their topics. */
export function withGroups(choices: Choices, ...groups: readonly Group[]): Choices {
  const isUntouched = ({ topicIds }: Group): boolean => topicIds.every((id) => !groupWith(groups, id));
  return {
    groups: [...choices.groups.filter(isUntouched), ...groups],
    unticked: choices.unticked.filter(isUntouched),
  };
}

export function untick(choices: Choices, group: Group): Choices {
  const { groups, unticked } = withGroups(choices, ...group.topicIds.map(alone));
  return { groups, unticked: [...unticked, group] };
}

/** The others do not keep the title of the topic that leaves. */
export function takeOut(server: Arrangement, choices: Choices, group: Group, topicId: string): Choices {
  const topicIds = group.topicIds.filter((id) => id !== topicId);
  const keepsTitle = topicIds.length > 1 && titleOfGroup(server, group) !== server.topics.get(topicId)!.title;
  return withGroups(choices, { topicIds, titleId: keepsTitle ? group.titleId : topicIds[0]! }, alone(topicId));
}

const alone = (id: string): Group => ({ topicIds: [id], titleId: id });

/** Returns no choices for what the browser has stored in another form. */
export function parseChoices(text: string): Choices {
  try {
    const { groups, unticked } = JSON.parse(text) as Choices;
    const isWhole = [...groups, ...unticked].every(({ topicIds }) => Array.isArray(topicIds));
    return isWhole ? { groups, unticked } : NO_CHOICES;
  } catch {
    return NO_CHOICES;
  }
}
