import { FollowUpPageDocument } from "../../../api/generated/follow-up.js";
import { locale } from "../../../messages/messages.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { FollowUp } from "../../../features/follow-up/follow-up.js";

/** The follow-up on the secretariat page. */
export function FollowUpDesk({ id }: { readonly id: string }) {
  const [{ data, error }, execute] = useQuery({
    query: FollowUpPageDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  if (!data?.conference) return <LoadingContent error={error} retry={reload} />;
  return <FollowUp conference={data.conference} reload={reload} />;
}
