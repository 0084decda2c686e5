import "./breakout-scenes.css";
import "./breakout-pages.css";
import "./long-titles.css";
import { type ReactNode, useEffect, useState } from "react";
import { isRightToLeft, type Language } from "../../../messages/messages.js";
import { varsOf } from "../../../features/priority-table/regions.js";
import type { Breakout } from "../../../features/breakout/state/breakout-state.js";
import { BreakoutTimer } from "../../../features/breakout/participation/timer.js";
import { PAGE_DURATION, PageNumber, usePagination } from "../../../features/hall/pagination.js";

/** A text in one language; undefined if it is not known which. */
export interface Wording {
  readonly text: string;
  readonly language: Language | undefined;
}

/** Only the words of an idea are longer. */
const LONGEST_TITLE = 200;

/** The first wording large, the others small below it. Identical texts are shown once, and long ones smaller. */
export function Wordings({ wordings }: { readonly wordings: readonly Wording[] }) {
  const [first, ...others] = wordings.filter(
    ({ text }, index) => wordings.findIndex((other) => other.text === text) === index,
  );
  if (!first) return null;
  return (
    <span className="hall-wordings" data-long={first.text.length > LONGEST_TITLE || undefined}>
      <span style={varsOf({ letters: first.text.length })}>
        <InLanguage {...first} />
      </span>
      {others.length > 0 && (
        <small style={varsOf({ letters: others.reduce((sum, { text }) => sum + text.length + 2, 0) })}>
          {others.map((wording) => (
            <InLanguage key={wording.text} {...wording} />
          ))}
        </small>
      )}
    </span>
  );
}

export function InLanguage({ text, language }: Wording) {
  return (
    <bdi lang={language} dir={language ? (isRightToLeft(language) ? "rtl" : "ltr") : "auto"}>
      {text}
    </bdi>
  );
}

interface HeadProps {
  readonly title: readonly Wording[];
  /** Its timer stands beside the title. */
  readonly breakout?: Breakout;
  /** The figure that matters most, and its words. */
  readonly children: ReactNode;
}

export function Head({ title, breakout, children }: HeadProps) {
  return (
    <div className="hall-head breakout-head">
      <h2>
        <Wordings wordings={title} />
      </h2>
      <p>{children}</p>
      {breakout && <BreakoutTimer breakout={breakout} />}
    </div>
  );
}

interface PagedProps {
  /** Changes whenever the content may need other pages. */
  readonly of: string;
  readonly sizes?: Parameters<typeof usePagination>[1];
  readonly children: ReactNode;
}

/** Content of any height. What does not fit continues on further pages, which are shown in turn. */
export function Paged({ of, sizes, children }: PagedProps) {
  const { box, page, pages } = usePagination(of, sizes);
  return (
    <div className="breakout-paged">
      <div ref={box}>{children}</div>
      <PageNumber page={page} pages={pages} />
    </div>
  );
}

/** Splits a list into pages of a fixed size. An empty list has one empty page. */
export function pagesOf<Entry>(entries: readonly Entry[], size: number): (readonly Entry[])[] {
  const length = Math.max(1, Math.ceil(entries.length / size));
  return Array.from({ length }, (_, page) => entries.slice(page * size, (page + 1) * size));
}

/** Returns the page that is shown now. It starts again at the first one when the number of pages changes. */
export function usePage(pages: number): number {
  const [page, setPage] = useState(0);
  useEffect(() => {
    setPage(0);
    if (pages < 2) return;
    const timer = setInterval(() => setPage((now) => (now + 1) % pages), PAGE_DURATION);
    return () => clearInterval(timer);
  }, [pages]);
  return page < pages ? page : 0;
}
