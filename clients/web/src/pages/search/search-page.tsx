import { type FormEvent, useState } from "react";
import { SearchPageDocument, SearchResultsDocument } from "../../api/generated/search.js";
import type { SearchKind, SearchResultsQueryVariables } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { isTooLongToSearch, SEARCH_LIMITS } from "../../parts/forms/search-limits.js";
import { SearchResult } from "./search-result.js";
import "./search.css";

/** The words stand behind `#` in the address: the browser's Back returns to them, and they reach no log. */
const wordsInAddress = (): string => new URLSearchParams(location.hash.slice(1)).get("words") ?? "";

/** Finds texts, amendments, ideas, topics, comments and earlier conclusions by their words. */
export default function SearchPage() {
  const [{ data, fetching, error }] = useQuery({ query: SearchPageDocument, variables: { locale: locale() } });
  const [typed, setTyped] = useState(wordsInAddress);
  const [search, setSearch] = useState({ text: typed.trim(), attempt: 0 });
  const conference = data?.viewer.participations[0]?.conference;
  if (!conference)
    return (
      <MissingPage isLoading={fetching} error={error} reason="search.noConference" advice="search.noConferenceWords" />
    );
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    history.replaceState(history.state, "", `#${new URLSearchParams({ words: typed })}`);
    setSearch({ text: typed.trim(), attempt: search.attempt + 1 });
  };
  return (
    <div>
      <PageStrip title={conference.title} />
      <main className="page search">
        <h1 id="search-title">{t("page.search")}</h1>
        <form role="search" onSubmit={submit}>
          <input
            type="search"
            dir="auto"
            aria-labelledby="search-title"
            aria-describedby="search-scope"
            ref={focusOnce}
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
          <button className="button is-main">
            <Icon name="search" /> {t("search.submit")}
          </button>
        </form>
        <p id="search-scope" className="quiet small">
          {t("search.scope")}
        </p>
        {isTooLongToSearch(search.text) ? (
          <p role="alert">{t("search.tooLong", SEARCH_LIMITS)}</p>
        ) : (
          search.text && <Results key={search.attempt} conferenceId={conference.id} text={search.text} />
        )}
      </main>
    </div>
  );
}

const focusOnce = (field: HTMLInputElement | null): void => field?.focus();

function Results({ conferenceId, text }: { readonly conferenceId: string; readonly text: string }) {
  const [kind, setKind] = useState<SearchKind | null>(null);
  const variables = { conferenceId, text, locale: locale(), kind: null, after: null };
  const [{ data, error }, reload] = useQuery({
    query: SearchResultsDocument,
    variables,
    requestPolicy: "network-only",
  });
  if (!data?.search) return <Loading error={error} retry={reload} />;
  const counts = data.search.counts.filter(({ count }) => count > 0);
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  return (
    <>
      <p role="status">{total > 0 ? t("search.count", { count: total }) : t("search.nothing")}</p>
      {counts.length > 1 && (
        <div className="row-of-buttons" role="group" aria-label={t("search.kinds")}>
          {[{ kind: null, count: total }, ...counts].map((one) => (
            <button
              key={one.kind}
              type="button"
              className="button is-small"
              aria-pressed={one.kind === kind}
              onClick={() => setKind(one.kind)}
            >
              {t(`search.kind.${one.kind ?? "ALL"}`)} <span className="number">{one.count}</span>
            </button>
          ))}
        </div>
      )}
      <ol className="search-results">
        <ResultPage key={kind} variables={{ ...variables, kind }} />
      </ol>
    </>
  );
}

/** One page of results, and the following ones once the user has asked for them. */
function ResultPage({ variables }: { readonly variables: SearchResultsQueryVariables }) {
  const [showsMore, setShowsMore] = useState(false);
  // The first page of all kinds has just been loaded with the counts.
  const requestPolicy = variables.kind || variables.after ? "network-only" : "cache-first";
  const [{ data, error }, reload] = useQuery({ query: SearchResultsDocument, variables, requestPolicy });
  const hits = data?.search?.hits;
  if (!hits)
    return (
      <li>
        <Loading error={error} retry={reload} />
      </li>
    );
  return (
    <>
      {hits.edges.map(({ cursor, node }, index) => (
        <SearchResult key={cursor} hit={node} takesFocus={index === 0 && Boolean(variables.after)} />
      ))}
      {showsMore && <ResultPage variables={{ ...variables, after: hits.pageInfo.endCursor }} />}
      {!showsMore && hits.pageInfo.hasNextPage && (
        <li>
          <button type="button" className="button" onClick={() => setShowsMore(true)}>
            {t("search.more")}
          </button>
        </li>
      )}
    </>
  );
}
