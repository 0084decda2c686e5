import { useState } from "react";
import type { AmendmentReadingFragment } from "../../api/generated/types.js";
import { language } from "../../messages/messages.js";
import { Pieces } from "../../parts/text/pieces.js";
import { TranslationLabel } from "./label.js";

interface AmendmentWordsProps {
  readonly amendment: AmendmentReadingFragment;
  /** The language of the text, if the page knows it. */
  readonly lang?: string;
  readonly className?: string;
}

/** What an amendment changes, in the language of the page if it is translated. The words do not wait for their label. */
export function AmendmentWords({ amendment: { pieces, inLanguage }, lang, className }: AmendmentWordsProps) {
  const [showsOriginal, setOriginal] = useState(false);
  const translated = !showsOriginal && inLanguage?.pieces;
  return (
    <>
      <p
        className={className}
        dir="auto"
        lang={translated ? language() : (inLanguage?.originalLocale.toLowerCase() ?? lang)}
      >
        <Pieces pieces={translated || pieces} />
      </p>
      {inLanguage && (
        <TranslationLabel
          state={inLanguage.pieces ? "translated" : "waiting"}
          from={inLanguage.originalLocale}
          showsOriginal={showsOriginal}
          onToggle={() => setOriginal(!showsOriginal)}
        />
      )}
    </>
  );
}
