import { useState } from "react";
import { enumLabel } from "../../parts/action.js";
import { useApp } from "../../parts/app-context.js";
import { SLIDES_TIME_LIMIT } from "../../live/time-limits.js";
import { Problem } from "../../parts/problem.js";
import { t } from "../../messages/messages.js";
import type { Presentation } from "./use-presentation.js";

/** The form, the speakers, the abstract and the slides of a presentation. */
export function About({ presentation }: { readonly presentation: Presentation }) {
  const { form, speakers, abstract, slides } = presentation;
  return (
    <>
      <p className="small quiet">{enumLabel("presentationForm", form)}</p>
      <ul className="presentation-speakers" aria-label={t("presentation.speakers")}>
        {speakers.map(({ id, name, office }) => (
          <li key={id}>
            <strong dir="auto">{name}</strong> {office && <span dir="auto">{office}</span>}
          </li>
        ))}
      </ul>
      {abstract && <p dir="auto">{abstract}</p>}
      {slides.length > 0 && (
        <div className="row-of-buttons">
          {slides.map((one) => (
            <SlidesButton key={one.id} slides={one} />
          ))}
        </div>
      )}
    </>
  );
}

/** Downloads slides. A link would not send the access token. */
function SlidesButton({ slides }: { readonly slides: Presentation["slides"][number] }) {
  const { session } = useApp();
  const [state, setState] = useState<"ready" | "loading" | "failed">("ready");
  const download = async (): Promise<void> => {
    setState("loading");
    try {
      const response = await session.fetch(slides.path, { signal: AbortSignal.timeout(SLIDES_TIME_LIMIT) });
      if (!response.ok) throw new Error(String(response.status));
      const address = URL.createObjectURL(await response.blob());
      Object.assign(document.createElement("a"), { href: address, download: `slides-${slides.locale}.pdf` }).click();
      setTimeout(() => URL.revokeObjectURL(address), 60_000);
      setState("ready");
    } catch {
      setState("failed");
    }
  };
  const language = enumLabel("language", slides.locale);
  return (
    <>
      <button type="button" className="button is-small" disabled={state === "loading"} onClick={() => void download()}>
        {t("presentation.slides", { language, size: Math.max(0.1, Math.round(slides.size / 1e5) / 10) })}
      </button>
      <Problem message={state === "failed" ? t("refusal.UNANSWERED") : null} />
    </>
  );
}
