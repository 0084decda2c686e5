import type { CombinedError } from "urql";
import { t } from "../messages/messages.js";
import { causeOf } from "./failure.js";

/** Stands for data that has not loaded yet. After a failure, names its cause and offers to load it again. */
export function Loading({ error, retry }: { readonly error: CombinedError | undefined; readonly retry: () => void }) {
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
