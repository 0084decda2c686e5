import { type Key, t } from "../../messages/messages.js";

interface SmallButtonProps {
  readonly message: Key;
  /** Unlike `disabled`, it leaves the focus on a button that has just been used. */
  readonly isOff?: boolean;
  readonly onPress: () => void;
}

export function SmallButton({ message, isOff = false, onPress }: SmallButtonProps) {
  return (
    <button type="button" className="button is-small" aria-disabled={isOff} onClick={() => isOff || onPress()}>
      {t(message)}
    </button>
  );
}
