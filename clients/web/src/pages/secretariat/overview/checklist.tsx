import "./checklist.css";
import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import { tryToStore } from "../../../api/try-to-store.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";

/** What a checklist shows has hardly any events, and colleagues work on it at the same time. */
export const REFRESH_SECONDS = 15;

/** A line of a checklist. Its state follows from the data, so nobody ticks it. */
export interface Step {
  readonly name: string;
  /** Which part of its work is next. "Later" holds only for that part. */
  readonly stage?: string | undefined;
  readonly title: string;
  readonly words: string;
  /** A step that is `waiting` cannot or need not be taken now. */
  readonly state: "done" | "open" | "waiting";
  /** Returns its button, which is the filled one if the step is the next. */
  readonly action?: (className: string) => ReactNode;
  /** Stands below the line. */
  readonly details?: ReactNode;
}

interface ChecklistProps {
  readonly conferenceId: string;
  readonly label: string;
  readonly steps: readonly Step[];
  /** False if the page has its filled button elsewhere. */
  readonly leads?: boolean;
}

/** The first open step has the filled button. "Later" passes it on, which this browser remembers. */
export function Checklist({ conferenceId, label, steps, leads = true }: ChecklistProps) {
  const key = `rotunda.later.${conferenceId}`;
  const [postponed, setPostponed] = useState(() => localStorage.getItem(key)?.split(" ") ?? []);
  const next = leads ? steps.find((step) => step.state === "open" && !postponed.includes(taskOf(step))) : undefined;
  const postpone = (name: string, list: HTMLElement | null): void => {
    setPostponed([...postponed, name]);
    tryToStore(localStorage, key, [...postponed, name].join(" "));
    // The button disappears, and would take the focus with it.
    requestAnimationFrame(() => (list?.querySelector<HTMLElement>(".is-main") ?? list)?.focus());
  };
  return (
    <ol className="sheet checklist" aria-label={label} tabIndex={-1}>
      {steps.map((step, index) => (
        <li key={step.name} data-state={step.state} aria-current={step === next ? "step" : undefined}>
          {step.state === "done" ? (
            <span className="checklist-mark" role="img" aria-label={t("checklist.done")}>
              <Icon name="check" />
            </span>
          ) : (
            <span className="checklist-mark" aria-hidden="true">
              {number(index + 1)}
            </span>
          )}
          <div>
            <h2>{step.title}</h2>
            <p className="quiet">{step.words}</p>
          </div>
          <div className="checklist-buttons">
            {step === next && (
              <button
                type="button"
                className="button is-plain"
                onClick={({ currentTarget, detail }) =>
                  detail < 2 && postpone(taskOf(step), currentTarget.closest("ol"))
                }
              >
                {t("checklist.later")}
              </button>
            )}
            {step.action?.(step === next ? "button is-main" : "button is-plain")}
          </div>
          {step.details}
        </li>
      ))}
    </ol>
  );
}

const taskOf = ({ name, stage = "" }: Step): string => `${name}:${stage}`;

/** Returns the action of a step that is taken on another page. `title` tells links with the same words apart. */
export const linkTo =
  (href: string, label: string, title: string): NonNullable<Step["action"]> =>
  (className) => (
    <Link className={className} href={href}>
      {label}
      <span className="unseen">: {title}</span>
      {!className.includes("is-main") && <Icon name="forward" />}
    </Link>
  );
