import { useEffect, useSyncExternalStore } from "react";
import { getDownloadProblem, watchDownloads } from "../../api/downloads.js";
import { t } from "../../messages/messages.js";

/** Says that a part of the page is missing. Nobody sits at a hall screen, so it reloads itself when nothing else helps. */
export function DownloadNotice() {
  const problem = useSyncExternalStore(watchDownloads, getDownloadProblem);
  useEffect(() => {
    if (problem !== "stuck" || !(location.pathname.includes("/hall/") || document.querySelector(".hall"))) return;
    // Without the server, the browser would show an error page for good.
    const reload = (): void =>
      void fetch(location.href, { signal: AbortSignal.timeout(5_000) }).then(
        ({ ok }) => ok && location.reload(),
        () => undefined,
      );
    const timer = setInterval(reload, 5_000);
    return () => clearInterval(timer);
  }, [problem]);
  if (!problem) return null;
  return (
    <p className="notice is-warning download-notice" role="alert">
      {t("page.downloadFailed")}{" "}
      {problem === "stuck" && (
        <button type="button" className="button is-small" onClick={() => location.reload()}>
          {t("page.reload")}
        </button>
      )}
    </p>
  );
}
