import type { ReactNode } from "react";
import { AccountMenu } from "./status-strip.js";
import { Strip } from "./strip.js";

interface PageStripProps {
  readonly title: string;
  readonly who: string;
  readonly children?: ReactNode;
}

/** The bar at the top of pages that do not follow a round table. */
export function PageStrip({ title, who, children }: PageStripProps) {
  return (
    <Strip title={title}>
      {children}
      <AccountMenu who={who} />
    </Strip>
  );
}
