import {
  createContext,
  type ReactNode,
  Suspense,
  use,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { ErrorBoundary } from "../error-boundary.js";

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** The buttons. The first one gets the focus if the dialog has no field, so it must be the safe choice. */
  readonly actions: ReactNode;
  readonly wide?: boolean;
}

/** A native modal dialog. The browser keeps the focus inside, closes it on Escape and returns the focus afterwards. */
export function Dialog({ title, onClose, children, actions, wide = false }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const heading = useId();
  /** Browsers report the close a moment later, when the page may already show the next dialog. */
  const isMounted = useRef(false);
  useEffect(() => {
    const dialog = element.current;
    isMounted.current = true;
    if (dialog && !dialog.open) {
      dialog.showModal();
      // Without this, the browser may focus the scrollable content instead.
      dialog.querySelector<HTMLElement>("form select, input, textarea, .dialog-actions > *")?.focus();
    }
  }, []);
  // The browser returns the focus only if the dialog is still in the page, which it is no longer when an effect ends.
  useLayoutEffect(() => {
    const dialog = element.current;
    return () => {
      isMounted.current = false;
      dialog?.close();
    };
  }, []);
  return (
    <dialog
      ref={element}
      aria-labelledby={heading}
      className={wide ? "dialog wide" : "dialog"}
      onClose={() => isMounted.current && onClose()}
    >
      <h2 id={heading}>{title}</h2>
      <div className="dialog-body">{children}</div>
      <div className="dialog-actions">{actions}</div>
    </dialog>
  );
}

/** Opens a dialog. The function receives `close` and returns the dialog. */
type OpenDialog = (dialog: (close: () => void) => ReactNode) => void;

const DialogsContext = createContext<OpenDialog | null>(null);

/**
 * Shows the dialogs that are opened inside. They do not belong to the component that opens them, so live updates that
 * remove it do not close them. A dialog may be a `lazy` component.
 */
export function Dialogs({ children }: { readonly children: ReactNode }) {
  const [dialog, setDialog] = useState<ReactNode>(null);
  const count = useRef(0);
  const [open] = useState(() => (render: (close: () => void) => ReactNode) => {
    // A dialog can report that it was closed after the next one has opened, so it may only remove itself.
    const close = (): void => setDialog((shown: ReactNode) => (shown === opened ? null : shown));
    const opened: ReactNode = (
      <ErrorBoundary key={(count.current += 1)} onClose={close}>
        <Suspense>{render(close)}</Suspense>
      </ErrorBoundary>
    );
    setDialog(opened);
  });
  return (
    <DialogsContext value={open}>
      {children}
      <div className="dialogs">{dialog}</div>
    </DialogsContext>
  );
}

export function useDialogs(): OpenDialog {
  const open = use(DialogsContext);
  if (!open) throw new Error("useDialogs() needs Dialogs.");
  return open;
}
