import "./text.css";
import type { ReactNode } from "react";
import type { ParagraphLevel } from "../../api/generated/types.js";
import { tabStops } from "./tab-stops.js";

interface ParagraphLineProps {
  readonly level: ParagraphLevel;
  /** As the server has numbered it, such as "2." or "(a)". */
  readonly label: string | null;
  /** The language of the label and the words. */
  readonly lang: string | undefined;
  /** The level that headings of the text have on this page. */
  readonly headingLevel?: number;
  readonly children: ReactNode;
}

/** One paragraph of a text with its label, indented by its level. Every screen that shows a text uses it. */
export function ParagraphLine({ level, label, lang, headingLevel = 3, children }: ParagraphLineProps) {
  const heading = (level === "HEADING" || level === "ANNEX") && { role: "heading", "aria-level": headingLevel };
  return (
    <p
      className="paragraph-line words"
      data-level={level}
      lang={lang}
      style={typeof children === "string" ? tabStops(children) : undefined}
      dir={children ? "auto" : undefined}
      {...(heading as object)}
    >
      {label && (
        <b className="number">
          <bdi dir={lang === "ar" ? "rtl" : "ltr"}>{label}</bdi>{" "}
        </b>
      )}
      {children}
    </p>
  );
}
