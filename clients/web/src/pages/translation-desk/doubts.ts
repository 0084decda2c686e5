import { type DifferingFigures, differingFigures } from "../../../../../common/figures/figures.js";
import { differingUnits } from "../../../../../common/figures/units-of-time.js";
import type { Locale } from "../../api/generated/types.js";
import { detectLanguage } from "../../../../../common/detect-language.js";
import type { Task } from "./tasks.js";

/** A reason to ask before a translation is saved. */
export type Doubt =
  | ({ readonly kind: "figures" } & DifferingFigures)
  | { readonly kind: "language"; readonly detected: Locale }
  | { readonly kind: "unchanged" | "final" };

export function doubtsAbout(task: Task, text: string): Doubt[] {
  const { kind, locale, earlierText } = task;
  const figures = figuresToCheck(task, text);
  // Few words can be names, or the same in two languages.
  const detected = text.split(/\s+/).length > 3 ? detectLanguage(text, locale) : locale;
  const isChange = kind === "AMENDMENT" || kind === "PROPOSAL";
  return [
    ...(Object.values(figures).flat().length > 0 ? [{ kind: "figures", ...figures } as const] : []),
    ...(detected !== locale ? [{ kind: "language", detected } as const] : []),
    ...(isChange && text === earlierText?.trim() ? [{ kind: "unchanged" } as const] : []),
    ...(kind === "PROPOSAL" ? [{ kind: "final" } as const] : []),
  ];
}

/** The original of a proposal lacks what was agreed since its author began. That counts as a part of it. */
function figuresToCheck({ original, originalLocale, locale, missedPieces }: Task, text: string): DifferingFigures {
  const missed = (op: string): string => missedPieces.map((one) => (one.op === op ? ` ; ${one.text}` : "")).join("");
  const source = { text: original, locale: originalLocale };
  const [typed, added] = [
    { text, locale },
    { text: missed("INSERT"), locale },
  ];
  const agreed = differingFigures(added, { text: "", locale }).onlyInOriginal;
  const units = differingUnits(source, { text: text + missed("DELETE"), locale });
  return {
    onlyInOriginal: [
      ...differingFigures(source, { text: text + missed("DELETE"), locale }).onlyInOriginal,
      ...differingFigures(added, typed).onlyInOriginal,
      ...units.onlyInOriginal,
    ],
    onlyInTranslation: [
      ...differingFigures(source, typed).onlyInTranslation.filter((one) => !agreed.includes(one)),
      ...units.onlyInTranslation,
    ],
  };
}
