import type { CombinedError } from "urql";
import { t } from "../../messages/messages.js";
import { causeOf } from "../failure.js";
import { PageLoading } from "./page-loading.js";

interface LoadingProps {
  readonly error: CombinedError | undefined;
  readonly retry: () => void;
}

/** Stands for data that has not loaded yet. After a failure, names its cause and offers to load it again. */
export function Loading({ error, retry }: LoadingProps) {
  return (
    <p role="status">
      {error ? causeOf(error) : t("page.loading")}{" "}
      {error && (
        <button type="button" className="button is-small" onClick={retry}>
          {t("page.tryAgain")}
        </button>
      )}
    </p>
  );
}

/** The same for the whole content of a page. It says what will appear. */
export function LoadingContent({ error, retry }: LoadingProps) {
  return error ? <Loading error={error} retry={retry} /> : <PageLoading />;
}
