import type { Tag } from "./html-tokens.js";
import { namesOf, type Style } from "./style-rules.js";

/** The kinds of words on a clipboard that are no part of the wording. */
export const LEFT_OUT = ["STRUCK", "FOOTNOTE", "COMMENT", "HIDDEN"] as const;
export type LeftOut = (typeof LEFT_OUT)[number];

const STRUCK = /^(s|strike|del|w:del|w:movefrom|\.msodel|\.msomovefrom|\.trackchangetextdeletion)$/;

/** Returns why the words of an element are left out, by the markup of browsers, Word and LibreOffice. */
export function leftOutAs(tag: Tag, style: Style): LeftOut | null {
  const has = (pattern: RegExp): boolean => namesOf(tag).some((name) => pattern.test(name));
  const element = style["mso-element"] ?? "";
  const hasLine =
    style["text-decoration"]?.includes("line-through") || /single|double/.test(style["text-line-through"] ?? "");
  if (has(STRUCK) || hasLine || style["mso-table-deleted"]) return "STRUCK";
  if (/^(foot|end)note/.test(element) || has(/^#sd(foot|end)note\d+$/) || isFootnoteMark(tag, style)) return "FOOTNOTE";
  if (element.startsWith("comment") || has(/^\.msocomtxt$/) || isCommentMark(tag, style)) return "COMMENT";
  const isHidden = style["display"] === "none" || style["visibility"] === "hidden" || style["mso-hide"] === "all";
  return isHidden || tag.attributes.has("hidden") ? "HIDDEN" : null;
}

/** Whether an element is the "[1]" that leads to a footnote or a comment. */
export const isMark = (tag: Tag, style: Style): boolean => isFootnoteMark(tag, style) || isCommentMark(tag, style);

function isFootnoteMark({ attributes }: Tag, style: Style): boolean {
  const isLinked = /#(_ftn|_edn|sdfootnote|sdendnote)(ref)?\d+(sym|anc)?$/.test(attributes.get("href") ?? "");
  return isLinked || "mso-footnote-id" in style || "mso-endnote-id" in style;
}

function isCommentMark({ attributes }: Tag, style: Style): boolean {
  return /#_mso(com|anchor)_\d+$/.test(attributes.get("href") ?? "") || style["mso-special-character"] === "comment";
}
