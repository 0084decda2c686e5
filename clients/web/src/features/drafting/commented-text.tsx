import { type ComponentProps, useMemo } from "react";
import { locale } from "../../messages/messages.js";
import { Discussion, useDiscussion } from "../comments/discussion.js";
import { quotedSpans } from "../comments/threads.js";
import type { Text } from "./drafting-state.js";
import { wordingOf } from "./outline.js";
import { Brackets } from "./reading.js";

type DiscussionProps = Omit<ComponentProps<typeof Discussion>, "textId" | "version">;

/** Loads the comments on a text for the components inside. */
export function TextDiscussion({ text, ...props }: DiscussionProps & { readonly text: Text }) {
  const version = useMemo(() => commentedVersion(text), [text]);
  return <Discussion {...props} textId={text.id} version={version} />;
}

/** Returns the wordings that comments can quote. */
export function commentedVersion(text: Text): ComponentProps<typeof Discussion>["version"] {
  const paragraphs = text.negotiatingText.paragraphs
    .filter((line) => line.kind === "CURRENT" && line.locale === locale())
    .map((line) => ({ paragraphId: line.anchorId, text: wordingOf(line) }));
  return { ...text.currentVersion, paragraphs };
}

/** Like `Brackets`, with marks on the words that an open thread quotes. */
export function QuotedBrackets(props: Omit<ComponentProps<typeof Brackets>, "quoted">) {
  const { id, own } = props.passage;
  const quoted = quotedSpans(useDiscussion().threads.get(id), wordingOf(own));
  return <Brackets {...props} quoted={quoted} />;
}
