import { useMemo } from "react";
import { qrPath } from "./qr.js";

/** Width of the empty border that QR readers need, in modules. */
const QUIET = 4;

/** A QR code with its border, always black on white. */
export function Qr({ text, label }: { readonly text: string; readonly label: string }) {
  const path = useMemo(() => qrPath(text), [text]);
  const width = path.size + 2 * QUIET;
  return (
    <svg
      className="qr"
      role="img"
      aria-label={label}
      viewBox={`${-QUIET} ${-QUIET} ${width} ${width}`}
      shapeRendering="crispEdges"
    >
      <rect x={-QUIET} y={-QUIET} width={width} height={width} fill="#fff" />
      <path d={path.d} fill="#000" />
    </svg>
  );
}
