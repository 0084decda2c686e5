import "./about.css";
import type { AgendaWithSpeakersQuery } from "../../api/generated/types.js";
import { SLIDES_TIME_LIMIT } from "../../live/time-limits.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { useDownload } from "../../parts/files/use-download.js";

export type PresentedItem = NonNullable<AgendaWithSpeakersQuery["roundTable"]>["agendaItems"][number];
type Presented = NonNullable<PresentedItem["presentation"]>;
type Slides = Presented["slides"][number];

interface AboutProps {
  readonly presentation: Presented;
  /** That of the agenda item. */
  readonly title: string;
  /** A form that the page has named already. */
  readonly knownForm?: Presented["form"] | null;
}

/** The form, the abstract, the speakers and the slides of a presentation. */
export function About({ presentation: { form, speakers, abstract, slides }, title, knownForm }: AboutProps) {
  return (
    <div className="presented">
      {form !== knownForm && <p className="small quiet">{enumLabel("presentationForm", form)}</p>}
      {abstract && (
        <p className="is-lines" dir="auto">
          {abstract}
        </p>
      )}
      {speakers.length > 0 && (
        <ul className="presented-speakers" aria-label={t("presentation.speakers")}>
          {speakers.map(({ id, name, office }) => (
            <li key={id}>
              <strong dir="auto">{name}</strong>{" "}
              {office && (
                <span className="small quiet" dir="auto">
                  {office}
                </span>
              )}
            </li>
          ))}
        </ul>
      )}
      <SlidesButtons slides={slides} title={title} />
    </div>
  );
}

/** Downloads the slides of an agenda item in each of their languages. */
export function SlidesButtons({ slides, title }: { readonly slides: readonly Slides[]; readonly title: string }) {
  if (slides.length === 0) return null;
  return (
    <div className="presented-slides">
      {slides.map((file) => (
        <SlidesButton key={file.id} file={file} title={title} />
      ))}
    </div>
  );
}

function SlidesButton({ file: { path, locale, size }, title }: { readonly file: Slides; readonly title: string }) {
  const { run, isBusy, problem } = useDownload(SLIDES_TIME_LIMIT);
  const facts = t("presentation.slidesFacts", { language: enumLabel("language", locale), size: megabytes(size) });
  // File systems allow 255 bytes, and browsers replace the characters that they do not allow.
  const name = `${[...title].slice(0, 60).join("").trim()} (${locale.toLowerCase()}).pdf`;
  return (
    <>
      <button type="button" aria-disabled={isBusy} onClick={() => run(path, name)}>
        <Icon name="download" /> <b>{t("presentation.slidesName")}</b>{" "}
        <span className="small quiet">{isBusy ? t("page.loading") : facts}</span>
        <span className="unseen"> {title}</span>
      </button>
      <Problem message={problem} />
    </>
  );
}

/** Rounds to a tenth, and never to 0. */
export const megabytes = (bytes: number): number => Math.max(0.1, Math.round(bytes / 1e5) / 10);
