import type { CombinedError } from "urql";
import { Link } from "wouter";
import { type Key, t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { PageLoading } from "../../parts/frame/page-loading.js";
import { PageStrip } from "./page-strip.js";

interface MissingPageProps {
  readonly isLoading: boolean;
  readonly error: CombinedError | undefined;
  /** Why there is nothing to show, if the request has not failed. */
  readonly reason: Key;
  /** What will appear or what the user can do. By default, to check the link. */
  readonly advice?: Key;
  /** Loads the data again. By default, the browser loads the page again. */
  readonly retry?: () => void;
}

/** Stands for a page without data: says why and what to do, and leads to the lobby. */
export function MissingPage({ isLoading, error, reason, advice = "page.checkLink", retry }: MissingPageProps) {
  return (
    <div>
      <PageStrip />
      <main className="page">
        {isLoading ? (
          <PageLoading />
        ) : (
          <div className="placeholder">
            <h1 aria-live="polite">{error ? causeOf(error) : t(reason)}</h1>
            {!error && <p>{t(advice)}</p>}
            <p className="row-of-buttons">
              {(error || retry) && (
                <button type="button" className="button" onClick={retry ?? (() => location.reload())}>
                  {t("page.tryAgain")}
                </button>
              )}
              <Link className="button" href="/">
                {t("page.toLobby")}
              </Link>
            </p>
          </div>
        )}
      </main>
    </div>
  );
}
