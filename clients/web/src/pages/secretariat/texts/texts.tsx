import "./texts.css";
import type { Locale } from "../../../api/generated/types.js";
import type { Conference } from "../parts/types.js";
import { ConclusionsPage } from "./conclusions-page.js";
import { MergePage } from "./merge-page.js";
import { TextList } from "./text-list.js";
import { Translate } from "./translate.js";

interface TextsProps {
  readonly conference: Conference;
  /** The rest of the address: nothing for the list, `merge`, `conclusions`, or `TEXT_ID/LANGUAGE` for a translation. */
  readonly path: string;
}

/** The secretariat's pages about texts. */
export function Texts({ conference, path }: TextsProps) {
  const [first, language = ""] = path.split("/");
  if (!first) return <TextList conference={conference} />;
  if (first === "merge") return <MergePage conference={conference} />;
  if (first === "conclusions") return <ConclusionsPage conference={conference} />;
  const to = conference.workingLanguages.find((one) => one === (language.toUpperCase() as Locale));
  return <Translate key={path} conference={conference} textId={first} to={to ?? conference.workingLanguages[0]!} />;
}
