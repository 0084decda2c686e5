import { type ComponentType, type Context, type ReactNode, use, useEffect } from "react";
import { useDialogs } from "../../parts/forms/dialog.js";
import type { Closable } from "../../parts/forms/form-dialog.js";

type OpenDialog = ReturnType<typeof useDialogs>;
type Opening = <Props>(ActionDialog: ComponentType<Props & Closable>, props: Props) => () => void;

/** Returns a function that makes an action of a dialog and its properties. */
export const openingWith =
  (openDialog: OpenDialog): Opening =>
  (ActionDialog, props) =>
  () =>
    openDialog((close) => <ActionDialog {...props} onClose={close} />);

export const useOpening = (): Opening => openingWith(useDialogs());

interface Subject {
  readonly id: string;
}

/** Like `useDialogs`, for dialogs that read a context. They close when it holds something else, and so never act on that. */
export function useDialogsOn<Value extends Subject>(context: Context<Value | null>): OpenDialog {
  const openDialog = useDialogs();
  const id = use(context)?.id;
  return (render) =>
    openDialog((close) => (
      <WhileSame context={context} id={id} onClose={close}>
        {render(close)}
      </WhileSame>
    ));
}

interface WhileSameProps<Value> extends Closable {
  readonly context: Context<Value | null>;
  readonly id: string | undefined;
  readonly children: ReactNode;
}

function WhileSame<Value extends Subject>({ context, id, onClose, children }: WhileSameProps<Value>) {
  const isSame = use(context)?.id === id;
  useEffect(() => void (isSame || onClose()), [isSame, onClose]);
  return isSame && children;
}
