import type { ReactNode } from "react";

interface EmptyProps {
  /** What is missing. */
  readonly title: string;
  /** What will appear here, and what the user can do. */
  readonly children: ReactNode;
}

/** Stands for a list or a page that has no content yet. */
export function Empty({ title, children }: EmptyProps) {
  return (
    <div className="placeholder">
      <strong>{title}</strong>
      <p>{children}</p>
    </div>
  );
}
