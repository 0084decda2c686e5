import { type ReactNode, useState } from "react";

interface FoldedProps {
  readonly title: string;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

/** A part of a page that loads and follows its data only while it is unfolded. */
export function Folded({ title, startsOpen = false, children }: FoldedProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details className="folded" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <div>{children}</div>}
    </details>
  );
}
