import { createContext, type ReactNode, use, useCallback, useMemo, useState } from "react";

export const PANEL_TABS = ["people", "speakers", "comments"] as const;
export type PanelTab = (typeof PANEL_TABS)[number];

/** The side panel. It changes its tab only when the user asks. */
interface Panel {
  readonly tab: PanelTab;
  /** Whether it lies over the work, in a window that has no room for both. */
  readonly isOpen: boolean;
  readonly show: (tab: PanelTab) => void;
  readonly close: () => void;
  /** The element into which the shown text puts its comments. */
  readonly commentsSlot: HTMLElement | null;
  readonly setCommentsSlot: (slot: HTMLElement | null) => void;
  /** The paragraph on which the user has begun a comment. */
  readonly commentedId: string | null;
  readonly setCommentedId: (paragraphId: string | null) => void;
}

const PanelContext = createContext<Panel | null>(null);

export function PanelProvider({ children }: { readonly children: ReactNode }) {
  const [tab, setTab] = useState<PanelTab>("people");
  const [isOpen, setOpen] = useState(false);
  const [commentsSlot, setCommentsSlot] = useState<HTMLElement | null>(null);
  const [commentedId, setCommentedId] = useState<string | null>(null);
  const show = useCallback((chosen: PanelTab): void => {
    setTab(chosen);
    setOpen(true);
  }, []);
  const close = useCallback(() => setOpen(false), []);
  const panel = useMemo(
    () => ({ tab, isOpen, show, close, commentsSlot, setCommentsSlot, commentedId, setCommentedId }),
    [tab, isOpen, show, close, commentsSlot, commentedId],
  );
  return <PanelContext value={panel}>{children}</PanelContext>;
}

export function usePanel(): Panel {
  const panel = use(PanelContext);
  if (!panel) throw new Error("usePanel() needs a PanelProvider.");
  return panel;
}
