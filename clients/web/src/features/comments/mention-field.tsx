import { type KeyboardEvent, useLayoutEffect, useRef, useState } from "react";
import { CommentsMentionNamesDocument } from "../../api/generated/comments.js";
import { t } from "../../messages/messages.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { useDiscussion } from "./discussion.js";
import { matchingNames } from "./matching-names.js";

const MOST_OPTIONS = 6;
/** What stands between an `@` and the caret, unless the `@` belongs to an e-mail address. */
const BEGUN_NAME = /(?<![\p{Script=Latin}\p{N}_%+@])@((?:[^@\s][^@\n]{0,60})?)$/u;

interface MentionFieldProps {
  readonly id: string;
  readonly name: string;
  readonly text: string;
  readonly write: (text: string) => void;
  readonly placeholder: string | undefined;
}

/** A field for a comment. After `@` it offers the delegations: arrows choose, Enter or a touch takes one, Escape closes. */
export function MentionField({ id, name, text, write, placeholder }: MentionFieldProps) {
  const { seatedNames } = useDiscussion();
  const field = useRef<HTMLTextAreaElement>(null);
  /** The caret after the last letter that was typed; null while nothing is offered. */
  const [caret, setCaret] = useState<number | null>(null);
  const [active, setActive] = useState(0);
  const nextCaret = useRef<number | null>(null);
  useLayoutEffect(() => {
    if (nextCaret.current !== null) field.current!.setSelectionRange(nextCaret.current, nextCaret.current);
    nextCaret.current = null;
  }, [text]);
  const begun = caret === null ? undefined : BEGUN_NAME.exec(text.slice(0, caret))?.[1];
  const otherNamesOf = useOtherNames(text.includes("@"));
  const delegations = [...seatedNames].map(([delegationId, shown]) => ({ shown, others: otherNamesOf(delegationId) }));
  const options = begun === undefined ? [] : matchingNames(delegations, begun).slice(0, MOST_OPTIONS);
  const choose = (option: string): void => {
    const before = `${text.slice(0, caret! - begun!.length)}${option} `;
    nextCaret.current = before.length;
    write(before + text.slice(caret!).replace(/^ /, ""));
    setCaret(null);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (options.length === 0 || event.nativeEvent.isComposing) return;
    const step = { ArrowDown: 1, ArrowUp: options.length - 1 }[event.key];
    if (step !== undefined) setActive((active + step) % options.length);
    else if (event.key === "Enter") choose(options[active] ?? options[0]!);
    else if (/^(Escape|ArrowLeft|ArrowRight|Home|End)$/.test(event.key)) setCaret(null);
    if (step !== undefined || event.key === "Enter" || event.key === "Escape") event.preventDefault();
  };
  return (
    <div>
      <textarea
        ref={field}
        id={id}
        name={name}
        rows={3}
        placeholder={placeholder}
        dir="auto"
        value={text}
        aria-autocomplete="list"
        aria-controls={options.length > 0 ? `${id}-names` : undefined}
        aria-activedescendant={options.length > 0 ? `${id}-${active}` : undefined}
        onChange={({ target }) => {
          write(target.value);
          setCaret(target.selectionStart);
          setActive(0);
        }}
        onKeyDown={onKeyDown}
        onClick={() => setCaret(null)}
      />
      {options.length > 0 && <Options id={id} options={options} active={active} choose={choose} />}
    </div>
  );
}

interface OptionsProps {
  readonly id: string;
  readonly options: readonly string[];
  readonly active: number;
  readonly choose: (option: string) => void;
}

/** A press does not take the focus from the field, so the keyboard of a phone stays. */
function Options({ id, options, active, choose }: OptionsProps) {
  return (
    <ul id={`${id}-names`} className="mention-options" role="listbox" aria-label={t("comments.delegations")}>
      {options.map((option, index) => (
        <li
          key={option}
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === active}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => choose(option)}
        >
          <bdi>{option}</bdi>
        </li>
      ))}
    </ul>
  );
}

/** Returns the names of each country in other languages and forms. Until they have arrived, only its shown name is offered. */
function useOtherNames(isWanted: boolean): (delegationId: string) => readonly string[] {
  const variables = { id: useDiscussion().textId };
  const [{ data }] = useQuery({ query: CommentsMentionNamesDocument, variables, pause: !isWanted });
  const seats = data?.recommendation?.agendaItem.roundTable.seats ?? [];
  const countries = new Map(seats.map(({ delegation }) => [delegation.id, delegation.country]));
  return (id) => {
    const country = countries.get(id);
    return country ? [...country.knownNames, country.alpha3] : [];
  };
}
