import type { RulingFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useSecondsUntil } from "../time/countdown.js";
import { nameOf } from "../names.js";
import "./ruling.css";

/** How long a ruling stands in the hall, and above the work on a delegate's page. */
const SHOWN_MILLISECONDS = 60_000;

interface RulingProps {
  readonly ruled: RulingFieldsFragment;
  readonly className?: string;
}

/** The chair's ruling on a point of order. */
export function RulingNotice({ ruled: { isUpheld, delegation, ruling }, className = "notice ruling" }: RulingProps) {
  return (
    <div className={className} role="status">
      <strong>{t(isUpheld ? "ruling.upheld" : "ruling.notUpheld", { name: nameOf(delegation) })}</strong>
      <p dir="auto">{ruling}</p>
    </div>
  );
}

/** The same, only while it is new. */
export function NewRuling(props: RulingProps) {
  const until = new Date(Date.parse(props.ruled.endedAt!) + SHOWN_MILLISECONDS).toISOString();
  return useSecondsUntil(until) ? <RulingNotice {...props} /> : null;
}
