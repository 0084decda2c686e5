import { type ReactNode, useEffect, useState } from "react";
import { Dialog } from "../../../parts/forms/dialog.js";
import { t } from "../../../messages/messages.js";

/** Everything that leads to another page of the web app: links, and buttons marked with `data-leaves`. */
const EXITS = "a[href]:not([target], [download]), [data-leaves]";

interface LeaveWarningProps {
  readonly title: string;
  /** What is lost. */
  readonly children: ReactNode;
}

/** How long the user can leave without another question, in milliseconds. After that, the user has stayed on the page. */
const LEAVING = 1_000;

/** While it is mounted, asks before the user leaves the page: by a link, the back button, a reload or signing out. */
export function LeaveWarning({ title, children }: LeaveWarningProps) {
  /** Continues what the user wanted to do. The page asks whether it should. */
  const [exit, setExit] = useState<(() => void) | null>(null);
  /** The same after the user has said yes. */
  const [leave, setLeave] = useState<(() => void) | null>(null);
  useEffect(() => {
    if (!leave) return watchExits((next) => setExit(() => next));
    leave();
    // The way out can lead to this page again, or nowhere. Then the warning is needed again.
    const timer = setTimeout(() => setLeave(null), LEAVING);
    return () => clearTimeout(timer);
  }, [leave]);
  useEffect(() => () => void (isCopy() && history.back()), []);
  if (!exit) return null;
  return (
    <Dialog
      title={title}
      onClose={() => setExit(null)}
      actions={
        <>
          <button type="button" className="button is-main" onClick={() => setExit(null)}>
            {t("leave.stay")}
          </button>
          <button
            type="button"
            className="button is-grave"
            onClick={() => {
              setExit(null);
              setLeave(() => exit);
            }}
          >
            {t("leave.go")}
          </button>
        </>
      }
    >
      {children}
    </Dialog>
  );
}

const isCopy = (): boolean => (history.state as { isCopy?: boolean } | null)?.isCopy === true;

/** Stops the user from leaving, and calls `onExit` with a function that continues. Returns a function that ends this. */
function watchExits(onExit: (leave: () => void) => void): () => void {
  // The back button first reaches this copy of the page in the history, so that there is time to ask.
  const addCopy = (): void => history.pushState({ isCopy: true }, "");
  const onBack = (): void => {
    addCopy();
    onExit(() => history.go(-2));
  };
  const onClick = (event: MouseEvent): void => {
    const exit = (event.target as Element).closest<HTMLElement>(EXITS);
    if (!exit || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    onExit(() => exit.click());
  };
  // The browser shows its own question.
  const onUnload = (event: BeforeUnloadEvent): void => event.preventDefault();
  if (!isCopy()) addCopy();
  addEventListener("popstate", onBack);
  addEventListener("click", onClick, { capture: true });
  addEventListener("beforeunload", onUnload);
  return () => {
    removeEventListener("popstate", onBack);
    removeEventListener("click", onClick, { capture: true });
    removeEventListener("beforeunload", onUnload);
  };
}
