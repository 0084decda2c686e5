import { parse } from "graphql";
import { LIMITS } from "../../../platform/graphql/limits.js";
import type { Wording } from "../wording.js";
import { DELEGATION_NAME, nameOf, type Query, type WithDelegation } from "./query.js";

/** PDF and DOCX only count more supporters than these, because the names would bury what they support. */
const MAX_PRINTED = 12;

/** The names of the delegations that support ideas or comments. Each is read once, however much it supports. */
export class Supporters {
  private constructor(
    private readonly wording: Wording,
    private readonly byId: ReadonlyMap<string, { readonly name: string; readonly position: number }>,
  ) {}

  static async read(query: Query, wording: Wording, lists: readonly (readonly string[])[]): Promise<Supporters> {
    const ids = [...new Set(lists.flat())];
    const named: { id: string; name: string }[] = [];
    for (let start = 0; start < ids.length; start += LIMITS.pageSize) {
      const found = await query<(Delegation | null)[]>(NAMES, { ids: ids.slice(start, start + LIMITS.pageSize) });
      for (const delegation of found) if (delegation) named.push({ id: delegation.id, name: nameOf({ delegation }) });
    }
    const collator = new Intl.Collator(wording.language);
    named.sort((a, b) => collator.compare(a.name, b.name));
    return new Supporters(wording, new Map(named.map(({ id, name }, position) => [id, { name, position }])));
  }

  /** For PDF and DOCX; empty if there are none or too many. */
  printed(ids: readonly string[]): string {
    return ids.length > MAX_PRINTED ? "" : this.wording.list(this.names(ids));
  }

  /** For CSV. Commas would not do, because names can contain them. */
  cell(ids: readonly string[]): string {
    return this.names(ids).join(" | ");
  }

  private names(ids: readonly string[]): string[] {
    const known = ids.flatMap((id) => this.byId.get(id) ?? []);
    return known.sort((a, b) => a.position - b.position).map(({ name }) => name);
  }
}

const NAMES = parse(`query ($ids: [ID!]!, $locale: Locale!) {
  nodes(ids: $ids) { id ... on Delegation { ${DELEGATION_NAME} } }
}`);

type Delegation = WithDelegation["delegation"] & { readonly id: string };
