import type { ReactNode } from "react";
import { Redirect } from "wouter";
import { OwnRoundTableDocument } from "../../api/generated/session.js";
import { locale } from "../../messages/messages.js";
import { LoadingPage } from "../../parts/frame/page-loading.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { readMoves } from "./moves.js";

/**
 * Stands for a round table that does not admit the user. If it was the user's own, the delegation has changed its region
 * while the page was not running, and the page follows. Otherwise this shows its children.
 */
export function ShutOut({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  const variables = { locale: locale() };
  const [{ data, fetching }] = useQuery({ query: OwnRoundTableDocument, variables, requestPolicy: "network-only" });
  if (fetching) return <LoadingPage />;
  const conferences = data?.viewer.participations.map(({ conference }) => conference);
  const own = conferences?.find((conference) => readMoves(conference.id).ownId === id)?.myRoundTable;
  return own && own.id !== id ? <Redirect to={`/table/${own.id}`} replace /> : children;
}
