import type { IdeaTopicFieldsFragment as Topic, Locale } from "../api/generated/types.js";
import { locale } from "../messages/messages.js";

export const titleOf = (topic: Topic): string => titleIn(topic, locale()).title;

/** Returns the title of a breakout's topic in a language, or else the first one that the topic got. */
export const titleIn = ({ titles }: Topic, wanted: Locale): Topic["titles"][number] =>
  titles.find((title) => title.locale === wanted) ?? titles[0]!;
