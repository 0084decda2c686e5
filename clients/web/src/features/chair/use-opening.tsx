import type { ComponentType } from "react";
import { useDialogs } from "../../parts/dialog.js";

type Opening = <Props>(StepDialog: ComponentType<Props & { readonly onClose: () => void }>, props: Props) => () => void;

/** Returns a function that makes a step of a dialog and its properties. */
export function useOpening(): Opening {
  const openDialog = useDialogs();
  return (StepDialog, props) => () => openDialog((close) => <StepDialog {...props} onClose={close} />);
}
