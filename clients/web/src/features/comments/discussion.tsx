import "./comments.css";
import { createContext, type ReactNode, use, useEffect, useMemo, useRef, useState } from "react";
import type { CombinedError } from "urql";
import { CommentsOfTextDocument } from "../../api/generated/comments.js";
import type { Locale } from "../../api/generated/types.js";
import { renamesOneOf } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { type NamedSeat, useDelegationNames } from "../../parts/round-table/use-delegation-names.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { TranslationScope } from "../translation/scope.js";
import { type Comment, type Thread, threadsByParagraph, type Wordings } from "./threads.js";
import { type Reading, useReading } from "./use-reading.js";

/** So many pages of comments load by themselves. Further ones wait for a button, or for a link to one of their comments. */
const PAGES_AT_ONCE = 10;

type Paragraphs = readonly { readonly paragraphId: string; readonly text: string | null }[];

/** What the user is at this round table. */
export interface Commenter {
  readonly participationId: string | undefined;
  /** The member delegation for which the user can support comments. */
  readonly delegationId: string | undefined;
  readonly isStaff: boolean;
}

interface DiscussionProps {
  readonly textId: string;
  readonly version: { readonly originalLocale: Locale; readonly paragraphs: Paragraphs; readonly original: Paragraphs };
  readonly roundTable: {
    readonly state: string;
    readonly seats: readonly NamedSeat[];
  };
  readonly user: Commenter;
  readonly children: ReactNode;
}

interface Page {
  readonly comments: readonly Comment[] | undefined;
  /** The cursor of the next page; null on the last one. */
  readonly next: string | null;
  /** Whether the conference takes no more comments, whatever the state of the round table. */
  readonly isConferenceOver: boolean;
  readonly error: CombinedError | undefined;
  readonly retry: () => void;
}

interface DiscussionValue {
  readonly textId: string;
  readonly user: Commenter;
  readonly isOver: boolean;
  /** The names of the delegations by id, also of former ones that wrote or support a comment. */
  readonly names: ReadonlyMap<string, string>;
  /** The same for those that have a seat, and so can be mentioned. */
  readonly seatedNames: ReadonlyMap<string, string>;
  readonly paragraphs: ReadonlyMap<string, Wordings>;
  readonly threads: ReadonlyMap<string | null, readonly Thread[]>;
  readonly lastPage: Page | undefined;
  readonly loadMore: (() => void) | null;
  readonly reading: Reading;
  /** The comment to which a link or a button has led. It is a new object each time. */
  readonly target: { readonly id: string } | null;
  readonly show: (id: string) => void;
}

const DiscussionContext = createContext<DiscussionValue | null>(null);

export function useDiscussion(): DiscussionValue {
  const discussion = use(DiscussionContext);
  if (!discussion) throw new Error("useDiscussion() needs a Discussion.");
  return discussion;
}

/** Loads the comments on a text for the components inside, which show them at their paragraphs. */
export function Discussion({ textId, version, roundTable: { seats, state }, user, children }: DiscussionProps) {
  const [pages, setPages] = useState<readonly Page[]>([]);
  const [wanted, setWanted] = useState(PAGES_AT_ONCE);
  const [target, setTarget] = useState(() => linkedComment(textId));
  useEffect(() => onNavigation(() => setTarget(linkedComment(textId))), [textId]);
  const comments = useMemo(() => inOrder(pages), [pages]);
  const paragraphs = useMemo(() => wordingsOf(version), [version]);
  const threads = useMemo(() => threadsByParagraph(comments, paragraphs), [comments, paragraphs]);
  const seatedNames = useMemo(
    () => new Map(seats.map(({ delegation }) => [delegation.id, nameOf(delegation)])),
    [seats],
  );
  const delegationIds = comments.flatMap(({ delegation, supporterIds }) => [delegation?.id, ...supporterIds]);
  const names = useDelegationNames(seats, delegationIds);
  const named = useMemo(() => comments.flatMap(({ author, delegation }) => (delegation ? [] : author)), [comments]);
  const reading = useReading(textId);
  const lastPage = pages.at(-1);
  const isTargetLater = target !== null && target.id > (comments.at(-1)?.id ?? "");
  const count = Math.max(wanted, pages.length + (isTargetLater ? 1 : 0));
  const cursors = [null, ...pages.flatMap(({ next }) => next ?? [])].slice(0, count);
  const value: DiscussionValue = {
    textId,
    user,
    isOver: state === "CLOSED" || state === "CANCELLED" || pages[0]?.isConferenceOver === true,
    names,
    seatedNames,
    paragraphs,
    threads,
    lastPage,
    loadMore: lastPage?.next && pages.length >= count ? () => setWanted(count + PAGES_AT_ONCE) : null,
    reading,
    target,
    show: (id) => setTarget({ id }),
  };
  const store = (index: number, page: Page): void =>
    setPages((before) => [...before.slice(0, index), page, ...before.slice(index + 1)]);
  return (
    <DiscussionContext value={value}>
      <TranslationScope of={{ textId }}>{children}</TranslationScope>
      {cursors.map((after, index) => (
        <PageLoader
          key={index}
          textId={textId}
          after={after}
          named={named}
          paragraphs={paragraphs}
          onChange={(page) => store(index, page)}
        />
      ))}
    </DiscussionContext>
  );
}

interface PageLoaderProps {
  readonly textId: string;
  readonly after: string | null;
  /** The authors who are shown by their own name, not by that of a delegation. */
  readonly named: readonly Comment["author"][];
  readonly paragraphs: ReadonlyMap<string, Wordings>;
  readonly onChange: (page: Page) => void;
}

/** Follows a page of comments in the cache, which adds those of events to the last page. */
function PageLoader({ textId, after, named, paragraphs, onChange }: PageLoaderProps) {
  const { data, error, refetch } = useRoundTableQuery(
    CommentsOfTextDocument,
    { id: textId, after },
    { changedBy: (event) => renamesOneOf(event, named), spread: LONG_SPREAD },
  );
  const page = data?.recommendation?.comments;
  const conference = data?.recommendation?.roundTable.conference;
  const isConferenceOver = conference?.state === "CLOSED" || conference?.isTrailClosed === true;
  useEffect(() => {
    const next = page?.pageInfo.hasNextPage ? page.pageInfo.endCursor : null;
    onChange({ comments: page?.edges.map(({ node }) => node), next, isConferenceOver, error, retry: refetch });
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the functions are new in each render
  }, [page, isConferenceOver, error]);
  // Only the server knows where quoted words stand after a change of their paragraph.
  const seen = useRef(paragraphs);
  useEffect(() => {
    const before = seen.current;
    seen.current = paragraphs;
    if (before === paragraphs) return;
    const hasChanged = (id: string): boolean => JSON.stringify(before.get(id)) !== JSON.stringify(paragraphs.get(id));
    const quoted = page?.edges.flatMap(({ node }) => (node.quote === null ? [] : node.paragraphId!));
    if ((quoted ?? [...paragraphs.keys()]).some(hasChanged)) refetch();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- only new wordings matter
  }, [paragraphs]);
  return null;
}

/** While pages are loaded again, two of them can have the same comment. */
function inOrder(pages: readonly Page[]): Comment[] {
  const byId = new Map(pages.flatMap(({ comments = [] }) => comments.map((comment) => [comment.id, comment] as const)));
  return [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

function wordingsOf({ originalLocale, paragraphs, original }: DiscussionProps["version"]): Map<string, Wordings> {
  const translated = new Map(paragraphs.map(({ paragraphId, text }) => [paragraphId, text]));
  return new Map(
    original.map(({ paragraphId, text }) => [
      paragraphId,
      { [locale()]: translated.get(paragraphId) ?? null, [originalLocale]: text },
    ]),
  );
}

/** Returns the comment on this text that the address names with `#comment-ID`. */
function linkedComment(textId: string): { readonly id: string } | null {
  const id = /^#comment-([\da-f-]{36})$/.exec(location.hash)?.[1];
  return id && location.pathname.endsWith(textId) ? { id } : null;
}

/** The router dispatches `pushState` when a link is followed inside the app. */
const NAVIGATIONS = ["pushState", "popstate"];

/** Calls the listener after each link that the user follows, also to the same address. Returns a function that stops it. */
function onNavigation(listener: () => void): () => void {
  for (const type of NAVIGATIONS) addEventListener(type, listener);
  return () => NAVIGATIONS.forEach((type) => removeEventListener(type, listener));
}
