import { useState } from "react";
import {
  SecretariatEarlierAccessCodesDocument,
  SecretariatRevokeEarlierAccessCodesDocument,
} from "../../../api/generated/secretariat.js";
import type { SecretariatEarlierAccessCodesQuery } from "../../../api/generated/types.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";

type Code = NonNullable<
  NonNullable<SecretariatEarlierAccessCodesQuery["conference"]>["earlierAccessCodes"]
>["nodes"][number];

interface EarlierCodesProps {
  readonly conferenceId: string;
  readonly onEnded: () => void;
}

/** After a handover, lists the codes that the administrator may know, and offers to end them. */
export function EarlierCodes({ conferenceId, onEnded }: EarlierCodesProps) {
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatEarlierAccessCodesDocument,
    variables: { id: conferenceId },
    requestPolicy: "network-only",
  });
  const revoke = useAction(SecretariatRevokeEarlierAccessCodesDocument);
  /** The id of a code, or "all". */
  const [chosen, choose] = useState<string | null>(null);
  const [hasEnded, setEnded] = useState(false);
  const codes = data?.conference?.earlierAccessCodes;
  if (error) return <LoadingContent error={error} retry={refetch} />;
  if (!codes?.totalCount)
    return (
      hasEnded && (
        <p role="status" className="notice is-good">
          {t("earlierCodes.ended")}
        </p>
      )
    );
  const end = async (): Promise<void> => {
    const outcome = await revoke.run({ input: { conferenceId, accessCodeIds: chosen === "all" ? null : [chosen!] } });
    if (outcome?.kind !== "done") return;
    choose(null);
    setEnded(true);
    refetch();
    onEnded();
  };
  const confirmation = (
    <Confirmation
      label={t("earlierCodes.confirm")}
      action={revoke}
      onCancel={() => choose(null)}
      onConfirm={() => void end()}
    >
      {t("earlierCodes.effect")} {t("badge.replacePrograms")}
    </Confirmation>
  );
  return (
    <details className="earlier-codes">
      <summary className="notice is-warning">{t("earlierCodes.title", { all: number(codes.totalCount) })}</summary>
      <p>{t("earlierCodes.words")}</p>
      <button type="button" className="button" onClick={() => choose("all")}>
        {t("earlierCodes.endAll")}
      </button>
      {chosen === "all" && confirmation}
      <ul className="sheet people">
        {codes.nodes.map((code) => (
          <li key={code.accessCodeId}>
            <CodeLine code={code} onEnd={() => choose(code.accessCodeId)} />
            {chosen === code.accessCodeId && confirmation}
          </li>
        ))}
      </ul>
      {codes.totalCount > codes.nodes.length && (
        <p className="quiet">
          {t("people.shown", { shown: number(codes.nodes.length), all: number(codes.totalCount) })}
        </p>
      )}
    </details>
  );
}

function CodeLine({ code, onEnd }: { readonly code: Code; readonly onEnd: () => void }) {
  const times = useTimes();
  const { displayName, isSecretariat } = code.participation;
  const details = [isSecretariat && t("role.SECRETARIAT"), code.isForMail && t("list.email"), code.identity];
  return (
    <>
      <span>
        <bdi>{displayName}</bdi>
      </span>
      <span className="quiet">{[...details.filter(Boolean), times.moment(code.issuedAt)].join(" · ")}</span>
      <button type="button" className="button is-small" onClick={onEnd}>
        {t("earlierCodes.end")}
        <span className="unseen"> {displayName}</span>
      </button>
    </>
  );
}
