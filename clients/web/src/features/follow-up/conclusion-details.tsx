import { useState } from "react";
import { ConclusionDetailsDocument } from "../../api/generated/follow-up.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { Paragraphs } from "../../parts/text/paragraphs.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Corrigenda } from "../corrigenda/corrigenda.js";
import { Marks } from "../translation/marks.js";
import { ActionText } from "./action-text.js";
import type { Conclusion } from "./types.js";

interface ConclusionDetailsProps {
  readonly conferenceId: string;
  readonly conclusion: Conclusion;
  /** The cursor after which the page begins; the first page by default. It also shows the text of the conclusion. */
  readonly after?: string | null;
}

/** The text of a conclusion, and the actions of other countries, page by page. */
export function ConclusionDetails({ conferenceId, conclusion, after = null }: ConclusionDetailsProps) {
  const [isMore, setMore] = useState(false);
  const [{ data, error }, execute] = useQuery({
    query: ConclusionDetailsDocument,
    variables: { id: conferenceId, conclusionId: conclusion.id, after, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const found = data?.conference?.followUp.flatMap(({ conclusions }) => conclusions)[0];
  if (!found) return <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />;
  const ownIds = conclusion.myActions.map(({ id }) => id);
  const actions = found.actions.edges.map(({ node }) => node).filter(({ id }) => !ownIds.includes(id));
  const { hasNextPage, endCursor } = found.actions.pageInfo;
  return (
    <div className="follow-up-details">
      {after === null && (
        <>
          <Marks marks={found.marks} className="paragraph-note" />
          <Paragraphs paragraphs={found.paragraphs} original={found.original} headingLevel={4} />
          <Corrigenda corrigenda={found.corrigenda} />
          <h4>{t("followUp.others")}</h4>
          {actions.length === 0 && !hasNextPage && <p className="quiet">{t("followUp.noOthers")}</p>}
        </>
      )}
      {actions.map((action) => (
        <section key={action.id} className="follow-up-action">
          <h5>
            <bdi>{action.country.name}</bdi>
          </h5>
          <ActionText action={action} />
        </section>
      ))}
      {hasNextPage && !isMore && (
        <button type="button" className="button" onClick={() => setMore(true)}>
          {t("followUp.more")}
        </button>
      )}
      {isMore && <ConclusionDetails conferenceId={conferenceId} conclusion={conclusion} after={endCursor} />}
    </div>
  );
}
