import { SecretariatRoundTablesDocument } from "../../../api/generated/secretariat.js";
import { t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import { hasMet, phaseOfConference } from "../../../parts/round-table/conference-phase.js";
import { Folded } from "../../../parts/folded.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { useNow } from "../../../parts/use-now.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import type { Conference } from "../parts/types.js";
import { Aftermath } from "./aftermath.js";
import { Preparation, PreparationList } from "./preparation.js";
import { RoundTables } from "./round-tables.js";

/** The secretariat's first page: a checklist before and after the conference, and from its opening on the round tables. */
export function Overview({ conference }: { readonly conference: Conference }) {
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatRoundTablesDocument,
    variables: { id: conference.id },
    requestPolicy: "cache-and-network",
  });
  const today = useTimes().date(useNow());
  const roundTables = data?.conference?.roundTables;
  if (!roundTables) return <LoadingContent error={error} retry={() => refetch()} />;
  const isSecretariat = Boolean(conference.myParticipation?.isSecretariat);
  const phase = phaseOfConference({ ...conference, roundTables }, today);
  const isPreparing = phase === "before" && conference.state === "PLANNED";
  if (isSecretariat && (isPreparing || phase === "after"))
    return (
      <>
        {isPreparing ? <Preparation conference={conference} today={today} /> : <Aftermath conference={conference} />}
        <Folded key={phase} title={t("lobby.title")}>
          <RoundTables conference={conference} withTasks={false} />
        </Folded>
      </>
    );
  return (
    <>
      <h1>{t("lobby.title")}</h1>
      <RoundTables conference={conference} withTasks />
      {isSecretariat && !roundTables.some(hasMet) && (
        <Folded title={t("checklist.preparation")} startsOpen={phase === "before" || conference.state === "PLANNED"}>
          <PreparationList conference={conference} />
        </Folded>
      )}
    </>
  );
}
