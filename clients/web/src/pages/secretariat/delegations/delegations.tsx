import { useMemo, useState } from "react";
import { SecretariatDelegationsDocument } from "../../../api/generated/secretariat.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf, searchable, sortByName } from "../../../parts/names.js";
import { number } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { AcceptCredentials } from "./accept-credentials.js";
import { DelegationDialog } from "./delegation-dialog.js";
import type { Conference, Delegation } from "../parts/types.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { Empty } from "../../../parts/empty.js";

/** All delegations, with a search field. A click on a delegation opens its dialog. */
export function Delegations({ conference }: { readonly conference: Conference }) {
  const [{ data, fetching, error }, refetch] = useQuery({
    query: SecretariatDelegationsDocument,
    variables: { id: conference.id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  // The overview links to what needs a decision.
  const [search, setSearch] = useState(() => new URLSearchParams(location.search).get("search") ?? "");
  const [openId, open] = useState(() => new URLSearchParams(location.search).get("open"));
  const delegations = useMemo(() => sortByName(data?.conference?.delegations ?? [], (one) => one), [data]);
  const shown = delegations.filter((one) => {
    const people = one.delegates.map(({ participation }) => participation.displayName);
    const words = [nameOf(one), one.country?.code ?? "", enumLabel("standing", one.credentials), ...people];
    return searchable(words.join(" ")).includes(searchable(search));
  });
  const chosen = delegations.find(({ id }) => id === openId);
  if (!data) return <LoadingContent error={fetching ? undefined : error} retry={() => refetch()} />;
  return (
    <>
      <h1>{t("desk.delegations")}</h1>
      {delegations.some(({ credentials }) => credentials === "PENDING") && (
        <p>
          <AcceptCredentials conference={conference} className="button is-main" />
        </p>
      )}
      <label className="search">
        {t("people.search")}
        <input type="search" value={search} onChange={({ target }) => setSearch(target.value)} dir="auto" />
      </label>
      <p className="quiet" role="status">
        {t("people.shown", { shown: number(shown.length), all: number(delegations.length) })}
      </p>
      {shown.length === 0 && <Empty title={t("people.none")}>{t("people.noneWords")}</Empty>}
      <ul className="sheet delegations">
        {shown.map((one) => (
          <Row
            key={one.id}
            delegation={one}
            showsCredentials={conference.requiresCredentials}
            onOpen={() => open(one.id)}
          />
        ))}
      </ul>
      {chosen && (
        <DelegationDialog
          delegation={chosen}
          conference={conference}
          onClose={() => open(null)}
          onChanged={() => refetch({ requestPolicy: "network-only" })}
        />
      )}
    </>
  );
}

interface RowProps {
  readonly delegation: Delegation;
  readonly showsCredentials: boolean;
  readonly onOpen: () => void;
}

function Row({ delegation, showsCredentials, onOpen }: RowProps) {
  const { kind, credentials, votingSuspended, mayVote, delegates } = delegation;
  const head = delegates.find((one) => one.function === "HEAD" && one.withdrawnAt === null);
  return (
    <li className="delegation">
      <button type="button" className="delegation-open" onClick={onOpen}>
        <bdi>{nameOf(delegation)}</bdi>
      </button>
      <span className="fact" data-short={credentials !== "ACCEPTED" || undefined}>
        {showsCredentials && <Icon name={credentials === "ACCEPTED" ? "check" : "warning"} />}
        {showsCredentials && enumLabel("standing", credentials)}
      </span>
      <span className="quiet">
        {kind === "OBSERVER"
          ? t("people.observer")
          : votingSuspended
            ? t("people.suspended")
            : t(mayVote ? "people.mayVote" : "people.mayNotVote")}
      </span>
      <span className="quiet">
        {head ? <bdi>{head.participation.displayName}</bdi> : t("people.noHead")} ·{" "}
        {t("people.count", { count: delegates.filter((one) => one.withdrawnAt === null).length })}
      </span>
    </li>
  );
}
