import { Marks } from "../../features/translation/marks.js";
import { isRightToLeft, type Language, locale, t } from "../../messages/messages.js";
import type { Section } from "./note.js";

type Text = NonNullable<Section["sentences"][number]["adoptedText"]>;

/** The wording below the sentence that reports its adoption. */
export function AdoptedText({ text }: { readonly text: Text }) {
  const language = text.locale.toLowerCase() as Language;
  return (
    <div className="adopted-text">
      <p className="small quiet">{t(text.locale === locale() ? "record.adoptedText" : "record.adoptedOriginal")}</p>
      <Marks marks={text.marks} className="small quiet" />
      <blockquote lang={language} dir={isRightToLeft(language) ? "rtl" : "ltr"}>
        <h3>{text.title}</h3>
        {text.paragraphs.map(({ level, label, text: words }, index) => (
          <p key={index} data-level={level}>
            {label} {words}
          </p>
        ))}
      </blockquote>
    </div>
  );
}
