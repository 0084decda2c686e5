import type { CombinedError } from "urql";
import { SecretariatAccessDocument, SecretariatDelegationsDocument } from "../../../api/generated/secretariat.js";
import { locale } from "../../../messages/messages.js";
import { useQuery } from "../../../parts/requests/use-query.js";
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

interface LoadingPeople {
  /** Null while they are loaded. */
  readonly people: People | null;
  readonly error: CombinedError | undefined;
  readonly retry: () => void;
}

/** Loads what the tasks and the checklist need to know about delegations and delegates. */
export function usePeople(id: string): LoadingPeople {
  const requestPolicy = "cache-and-network";
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatDelegationsDocument,
    variables: { id, locale: locale() },
    requestPolicy,
  });
  const [{ data: access, error: accessError }] = useQuery({
    query: SecretariatAccessDocument,
    variables: { id },
    requestPolicy,
  });
  const delegations = data?.conference?.delegations;
  const retry = (): void => refetch();
  if (!delegations || !(access || accessError)) return { people: null, error, retry };
  const members = delegations.filter(({ kind }) => kind === "MEMBER");
  const pending = members.filter(({ credentials }) => credentials === "PENDING");
  const people = {
    pending,
    pendingIds: pending.map((delegation) => delegation.id),
    members: { count: members.length, lackingCount: members.filter((member) => sizeOf(member) === 0).length },
    delegates: {
      count: delegations.reduce((sum, delegation) => sum + sizeOf(delegation), 0),
      lackingCount: access?.conference?.delegateWithoutAccessCount ?? 0,
    },
  };
  return { people, error, retry };
}

const sizeOf = ({ delegates }: Delegation): number =>
  delegates.filter(({ withdrawnAt }) => withdrawnAt === null).length;
