import { useRef } from "react";
import { useHeld } from "../use-held.js";

interface Option {
  readonly value: string;
  readonly label: string;
}

interface SelectProps {
  readonly value: string;
  readonly options: readonly Option[];
  readonly onChoose: (value: string) => void;
  readonly disabled?: boolean;
}

/**
 * A select whose options change with live updates. They stay as they are while its menu may be open, and the chosen option
 * stays until another one is chosen.
 */
export function Select({ value, options, onChoose, disabled }: SelectProps) {
  const isChoosing = useRef(false);
  const held = useHeld(options, () => isChoosing.current);
  const chosen = useRef<Option | undefined>(undefined);
  const offered = held.find((option) => option.value === value);
  if (offered || chosen.current?.value !== value) chosen.current = offered;
  const shown = offered || !chosen.current ? held : [...held, chosen.current];
  const begin = (): void => void (isChoosing.current = true);
  const end = (): void => void (isChoosing.current = false);
  return (
    <select
      value={value}
      disabled={disabled}
      onPointerDown={begin}
      onKeyDown={begin}
      onBlur={end}
      onChange={({ target }) => {
        end();
        onChoose(target.value);
      }}
    >
      {shown.map((option) => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ))}
    </select>
  );
}
