import { useState } from "react";
import { SecretariatApiTokensDocument, SecretariatRevokeApiTokenDocument } from "../../../api/generated/api-tokens.js";
import type { SecretariatApiTokensQuery } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { Empty } from "../../../parts/empty.js";
import { NewToken } from "./new-token.js";

type ApiToken = NonNullable<NonNullable<SecretariatApiTokensQuery["conference"]>["apiTokens"]>["nodes"][number];

/** The secretariat creates and revokes the tokens of programs. */
export function ApiTokens({ id }: { readonly id: string }) {
  const [{ data, error }, execute] = useQuery({
    query: SecretariatApiTokensDocument,
    variables: { id },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const tokens = data?.conference?.apiTokens?.nodes;
  return (
    <>
      <h1>{t("token.title")}</h1>
      <p>{t("token.words")}</p>
      <NewToken conferenceId={id} onSent={reload} />
      {!tokens && <Loading error={error} retry={reload} />}
      {tokens?.length === 0 && <Empty title={t("token.none")}>{t("token.noneWords")}</Empty>}
      {tokens?.map((token) => (
        <Token key={token.id} token={token} hasExpired={Date.parse(token.expiresAt) <= Date.parse(data!.serverTime)} />
      ))}
    </>
  );
}

function Token({ token, hasExpired }: { readonly token: ApiToken; readonly hasExpired: boolean }) {
  const { id, name, scopes, creator, expiresAt, revokedAt, lastUsedAt, isForAllConferences } = token;
  const times = useTimes();
  const revoke = useAction(SecretariatRevokeApiTokenDocument);
  const [isAsking, setAsking] = useState(false);
  const mayRevoke = !revokedAt && !hasExpired && !isForAllConferences;
  const state = revokedAt ? "token.revoked" : hasExpired ? "token.expired" : "token.valid";
  return (
    <article className="panel desk-part">
      <h2>
        <bdi>{name}</bdi>
      </h2>
      <p className="state-mark">{t(state, { at: times.moment(revokedAt ?? expiresAt) })}</p>
      <p>
        {scopes.length === 0
          ? t("token.readOnly")
          : t("token.changes", { what: list(scopes.map((scope) => t(`token.scope.${scope}`))) })}
      </p>
      <p className="quiet">
        {creator ? t("token.creator", { name: creator.displayName }) : t("token.byCommand")}{" "}
        {lastUsedAt ? t("token.used", { at: times.moment(lastUsedAt) }) : t("token.unused")}
      </p>
      {isForAllConferences && <p className="quiet">{t("token.forAll")}</p>}
      {mayRevoke && (
        <button type="button" className="button is-small" aria-expanded={isAsking} onClick={() => setAsking(true)}>
          {t("token.revoke")}
        </button>
      )}
      {mayRevoke && isAsking && (
        <Confirmation
          label={t("token.revokeNow")}
          action={revoke}
          onCancel={() => setAsking(false)}
          onConfirm={() => void revoke.run({ input: { apiTokenId: id } })}
        >
          {t("token.revokeWords")}
        </Confirmation>
      )}
    </article>
  );
}
