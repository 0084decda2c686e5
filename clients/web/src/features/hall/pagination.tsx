import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from "react";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";

/** Time for which a page is shown, in milliseconds. */
export const PAGE_DURATION = 15_000;
const STEP = 0.92;

interface Pagination {
  /** An element of a fixed size whose content continues in columns to its side, without gaps. */
  readonly box: RefObject<HTMLDivElement | null>;
  readonly page: number;
  readonly pages: number;
}

/**
 * Splits content that does not fit into pages and shows them in turn. With `sizes` (fractions of the screen height),
 * the text is first made smaller until it fits; pages are used only if the smallest size does not fit. With `onEnd`, it is
 * called after the last page instead of a new start.
 */
export function usePagination(
  of: string,
  sizes?: { readonly largest: number; readonly smallest: number },
  onEnd?: () => void,
): Pagination {
  const box = useRef<HTMLDivElement>(null);
  const [pages, setPages] = useState(1);
  const [page, setPage] = useState(0);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const fit = (): void => {
      if (sizes) fitLetters(element, sizes);
      // With two columns to a page, the last one can be half a page wide.
      const count = Math.max(1, Math.ceil(element.scrollWidth / element.clientWidth - 0.25));
      setPages(count);
      setPage((now) => Math.min(now, count - 1));
    };
    const restart = (): void => {
      fit();
      setPage(0);
    };
    restart();
    const watcher = new ResizeObserver(restart);
    watcher.observe(element.parentElement!);
    document.fonts.addEventListener("loadingdone", fit);
    return () => {
      watcher.disconnect();
      document.fonts.removeEventListener("loadingdone", fit);
    };
  }, [of, sizes]);
  useEffect(() => {
    if (pages < 2 || onEnd) return;
    const timer = setInterval(() => setPage((now) => (now + 1) % pages), PAGE_DURATION);
    return () => clearInterval(timer);
  }, [pages, onEnd]);
  useEffect(() => {
    if (!onEnd) return;
    const timer = setTimeout(() => (page + 1 < pages ? setPage(page + 1) : onEnd()), PAGE_DURATION);
    return () => clearTimeout(timer);
  }, [of, page, pages, onEnd]);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const way = getComputedStyle(element).direction === "rtl" ? -1 : 1;
    element.scrollLeft = way * page * element.getBoundingClientRect().width;
  }, [page, pages]);
  return { box, page, pages };
}

function fitLetters(element: HTMLElement, { largest, smallest }: { largest: number; smallest: number }): void {
  // On an upright phone, a line would have room for only two words.
  const height = Math.min(innerHeight, innerWidth * 1.4);
  const floor = height * smallest;
  let size = height * largest;
  element.style.fontSize = `${size}px`;
  while (element.scrollWidth > element.clientWidth + 1 && size > floor) {
    size = Math.max(floor, size * STEP);
    element.style.fontSize = `${size}px`;
  }
}

/** The page number. Its line is always there, so the layout does not change when there is only one page. */
export function PageNumber({
  page,
  pages,
  part,
}: {
  readonly page: number;
  readonly pages: number;
  readonly part?: string | false;
}) {
  return (
    <p className="hall-page number">
      {[part, pages > 1 && t("hall.page", { page: number(page + 1), pages: number(pages) })]
        .filter(Boolean)
        .join(" · ")}
    </p>
  );
}
