import { useId, useMemo, useState } from "react";
import { t } from "../../../messages/messages.js";
import { decodingsOf } from "./text-encoding.js";

interface EncodingChoiceProps {
  /** A text in an older encoding. */
  readonly bytes: Uint8Array;
  readonly onChoose: (text: string) => void;
}

/** Lets the user correct the encoding of a file that does not say which one it has. */
export function EncodingChoice({ bytes, onChoose }: EncodingChoiceProps) {
  const name = useId();
  const decodings = useMemo(() => decodingsOf(bytes), [bytes]);
  const [chosen, choose] = useState(decodings[0]!.encoding);
  return (
    <fieldset className="choices">
      <legend>{t("list.encoding")}</legend>
      {decodings.map(({ encoding, sample }) => {
        const change = (): void => {
          choose(encoding);
          onChoose(new TextDecoder(encoding).decode(bytes));
        };
        return (
          <label key={encoding} className="radio">
            <input type="radio" name={name} checked={encoding === chosen} onChange={change} />
            <bdi>{sample}</bdi>
          </label>
        );
      })}
    </fieldset>
  );
}
