import { useEffect, useState } from "react";
import { ReadWordingNotesDocument } from "../../api/generated/reading.js";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { causeOf } from "../../parts/failure.js";

interface HyphenNotesProps {
  readonly text: string;
  /** What the text replaces, in its language; empty if it adds a paragraph. */
  readonly before: string;
}

/** The pause in typing after which the server is asked, in milliseconds. */
const PAUSE = 250;

/** Names each divided word that the server will join without its hyphen. It asks only if a line ends with one. */
export const HyphenNotes = (props: HyphenNotesProps) =>
  /[-\u2010][\p{Cf}\p{Zs}\t]*[\n\r\v\f\u2028]/u.test(props.text) && <Notes {...props} />;

function Notes({ text, before }: HyphenNotesProps) {
  // Without the cache, which would keep every state of the text.
  const client = useApp().api.uncached.urql;
  const [notes, setNotes] = useState<readonly string[]>([]);
  useEffect(() => {
    let request: { unsubscribe(): void } | undefined;
    const timer = setTimeout(() => {
      const variables = { text, replacedTexts: before === "" ? [] : before.split("\n\n") };
      request = client.query(ReadWordingNotesDocument, variables).subscribe(({ data, error }) => {
        const found = data?.wordingNotes.map(({ typed }) => t("reading.note.HYPHEN_REMOVED", { typed }));
        setNotes([...new Set(found ?? [t("reading.failed", { cause: causeOf(error) })])]);
      });
    }, PAUSE);
    return () => {
      clearTimeout(timer);
      request?.unsubscribe();
    };
  }, [client, text, before]);
  return (
    <div role="status">
      {notes.map((note) => (
        <p key={note} className="notice is-warning">
          {note}
        </p>
      ))}
    </div>
  );
}
