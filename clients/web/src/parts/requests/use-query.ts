import { type AnyVariables, useQuery as useUrqlQuery, type UseQueryArgs, type UseQueryResponse } from "urql";
import { useRef } from "react";

/**
 * Like `useQuery` of urql, with two differences. Data that has loaded does not disappear when a later request fails, or while
 * the cache is incomplete for a moment. Otherwise everything that depends on it would be removed from the page, with the fields
 * in which somebody is typing. When the variables change, the data of the earlier ones is not returned, so that no button acts
 * on the wrong ballot.
 */
export function useQuery<Data, Variables extends AnyVariables>(
  args: UseQueryArgs<Variables, Data>,
): UseQueryResponse<Data, Variables> {
  const [result, execute] = useUrqlQuery(args);
  const loaded = useRef<{ readonly variables: string; readonly data: Data } | null>(null);
  const variables = JSON.stringify(args.variables ?? {});
  if (result.data && JSON.stringify(result.operation?.variables ?? {}) === variables)
    loaded.current = { variables, data: result.data };
  const data = loaded.current?.variables === variables ? loaded.current.data : undefined;
  return [{ ...result, data } as typeof result, execute];
}
