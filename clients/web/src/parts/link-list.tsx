import "./link-list.css";
import type { ReactNode } from "react";
import { Link } from "wouter";
import { Icon, type IconName } from "./icon.js";

interface LinkRowProps {
  readonly href: string;
  readonly icon?: IconName;
  readonly title: string;
  /** A second line. */
  readonly children?: ReactNode;
}

/** A row of a `ul.link-list`, which leads to another page. */
export function LinkRow({ href, icon, title, children }: LinkRowProps) {
  return (
    <li>
      <Link href={href}>
        {icon && <Icon name={icon} />}
        <RowWords title={title}>{children}</RowWords>
        <Icon name="forward" />
      </Link>
    </li>
  );
}

export function RowWords({ title, children }: Pick<LinkRowProps, "title" | "children">) {
  return (
    <span className="link-words">
      <strong dir="auto">{title}</strong>
      {children && <span className="small quiet">{children}</span>}
    </span>
  );
}
