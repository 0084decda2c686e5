import { Link } from "wouter";
import { LaterLinksDocument } from "../../api/generated/consultation.js";
import { t } from "../../messages/messages.js";
import { useQuery } from "../../parts/use-query.js";

/** The links in the lobby to the search and the files, and to the consultations and the follow-up if there is something to see. */
export function LaterLinks({ conferenceId }: { readonly conferenceId: string }) {
  const [{ data }] = useQuery({
    query: LaterLinksDocument,
    variables: { id: conferenceId },
    requestPolicy: "cache-and-network",
  });
  const { consultations = [], followUp = [] } = data?.conference ?? {};
  const isOpen = consultations.some(({ state }) => state === "OPEN");
  return (
    <>
      <li>
        <Link href="/search" className="lobby-link">
          <strong>{t("page.search")}</strong>
          <span className="quiet">{t("search.lobby")}</span>
        </Link>
      </li>
      <li>
        <Link href={`/conference/${conferenceId}/files`} className="lobby-link">
          <strong>{t("files.title")}</strong>
          <span className="quiet">{t("files.lobby")}</span>
        </Link>
      </li>
      {consultations.length > 0 && (
        <li>
          <Link href={`/conference/${conferenceId}/consultation`} className="lobby-link">
            <strong>{t("consultation.title")}</strong>
            <span className="quiet">{t(isOpen ? "consultation.lobbyOpen" : "consultation.lobbyClosed")}</span>
          </Link>
        </li>
      )}
      {followUp.length > 0 && (
        <li>
          <Link href={`/conference/${conferenceId}/follow-up`} className="lobby-link">
            <strong>{t("followUp.title")}</strong>
            <span className="quiet">{t("followUp.lobby")}</span>
          </Link>
        </li>
      )}
    </>
  );
}
