import "./own-data.css";
import { useState } from "react";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { Problem } from "../../parts/problem.js";
import { saveResponse } from "../../parts/files/save-response.js";

/** Everybody downloads here what is stored about them. */
export default function OwnData() {
  const { session } = useApp();
  const [state, setState] = useState<"ready" | "loading" | "failed">("ready");
  const download = async (): Promise<void> => {
    setState("loading");
    try {
      await saveResponse(await session.fetch("/personal-data.json", { signal: AbortSignal.timeout(120_000) }));
      setState("ready");
    } catch {
      setState("failed");
    }
  };
  return (
    <div>
      <PageStrip />
      <main className="page own-data">
        <h1>{t("page.ownData")}</h1>
        <p>{t("privacy.ownWords")}</p>
        <button type="button" className="button is-main" disabled={state === "loading"} onClick={() => void download()}>
          {t("privacy.download")}
        </button>
        <Problem message={state === "failed" ? t("privacy.downloadFailed") : null} />
        <p className="quiet">{t("privacy.ownAdvice")}</p>
      </main>
    </div>
  );
}
