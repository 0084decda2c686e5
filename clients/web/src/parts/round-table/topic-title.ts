import type { IdeaTopicFieldsFragment as Topic, Locale } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";

export const titleOf = (topic: Topic): string => titleIn(topic, locale()).title;

/** Whether a title or an idea needs the layout of a paragraph. */
export const isLong = (words: string): boolean => words.length > 120;

const SHORT_TITLE = 80;

/** For menus, headings of dialogs and status lines: the title of a topic can be a whole idea. */
export function shortTitleOf(topic: Topic): string {
  const characters = [...titleOf(topic)];
  if (characters.length <= SHORT_TITLE) return characters.join("");
  return `${characters
    .slice(0, SHORT_TITLE)
    .join("")
    .replace(/\s+\S*$/, "")} …`;
}

/** Returns the title that a new text on this topic begins with. An idea can be erased, but the title of a voted text cannot. */
export const textTitleOn = (topic: Topic | undefined, item: { readonly title: string }): string =>
  topic && !topic.ideaId ? titleOf(topic) : item.title;

/** Returns the title of a breakout's topic in a language, or else the first one that the topic got. */
export const titleIn = ({ titles }: Topic, wanted: Locale): Topic["titles"][number] =>
  titles.find((title) => title.locale === wanted) ?? titles[0]!;
