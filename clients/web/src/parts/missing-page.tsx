import type { CombinedError } from "urql";
import { Link } from "wouter";
import { type Key, t } from "../messages/messages.js";
import { causeOf } from "./failure.js";

interface MissingPageProps {
  readonly isLoading: boolean;
  readonly error: CombinedError | undefined;
  /** Why there is nothing to show, if the request has not failed. */
  readonly reason: Key;
}

/** Stands for a page without data: says why, and leads to the lobby. */
export function MissingPage({ isLoading, error, reason }: MissingPageProps) {
  return (
    <main className="page">
      <p role="status">{isLoading ? t("page.loading") : error ? causeOf(error) : t(reason)}</p>
      {!isLoading && (
        <Link className="button" href="/">
          {t("page.toLobby")}
        </Link>
      )}
    </main>
  );
}
