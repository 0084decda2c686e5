import { SecretariatAccessDocument, SecretariatDelegationsDocument } from "../../../api/generated/secretariat.js";
import { locale } from "../../../messages/messages.js";
import { useQuery } from "../../../parts/use-query.js";
import type { Delegation } from "../parts/types.js";
import type { Share } from "./tasks.js";

export interface People {
  /** The members whose credentials nobody has examined. */
  readonly pending: readonly Delegation[];
  readonly pendingIds: readonly string[];
  /** How many members there are, and how many of them have no delegates. */
  readonly members: Share;
  /** How many delegates there are, and how many of them cannot sign in. */
  readonly delegates: Share;
}

/** Returns what the tasks and the checklist need to know about delegations and delegates; null while it is loaded. */
export function usePeople(id: string): People | null {
  const requestPolicy = "cache-and-network";
  const [{ data }] = useQuery({
    query: SecretariatDelegationsDocument,
    variables: { id, locale: locale() },
    requestPolicy,
  });
  const [{ data: access, error }] = useQuery({ query: SecretariatAccessDocument, variables: { id }, requestPolicy });
  const delegations = data?.conference?.delegations;
  if (!delegations || !(access || error)) return null;
  const members = delegations.filter(({ kind }) => kind === "MEMBER");
  const pending = members.filter(({ credentials }) => credentials === "PENDING");
  return {
    pending,
    pendingIds: pending.map((delegation) => delegation.id),
    members: { count: members.length, lackingCount: members.filter((member) => sizeOf(member) === 0).length },
    delegates: {
      count: delegations.reduce((sum, delegation) => sum + sizeOf(delegation), 0),
      lackingCount: access?.conference?.delegateWithoutAccessCount ?? 0,
    },
  };
}

const sizeOf = ({ delegates }: Delegation): number =>
  delegates.filter(({ withdrawnAt }) => withdrawnAt === null).length;
