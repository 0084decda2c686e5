import { useMemo } from "react";
import { useApp } from "../../../parts/app-context.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { deviceTimeZone } from "../../../messages/formats.js";
import { language, t } from "../../../messages/messages.js";
import {
  type ConferenceDraft,
  type Edition,
  nextEdition,
  type Step,
  type SuggestedRegion,
} from "./conference-draft.js";
import { EMPTY, startOf, TEMPLATE } from "./conference-step.js";
import { emptyStart, regionalTemplate } from "./template.js";

/** What is stored: the open step, and one draft for each start that the user has tried, so that a change of mind loses nothing. */
interface Stored {
  readonly step: Step;
  readonly start: string;
  readonly drafts: Readonly<Record<string, ConferenceDraft>>;
}

/** The content of the form. It survives a reload and a new sign-in of the same person. */
export function useConferenceDraft(editions: readonly Edition[], suggested: readonly SuggestedRegion[]) {
  const { clock } = useApp();
  const { text, key, write, remove } = useDraft("new conference");
  const stored = useMemo(() => (text === "" ? null : (JSON.parse(text) as Stored)), [text]);
  const start = stored?.start ?? EMPTY;
  const step = stored?.step ?? "conference";
  const edition = editions.find((one) => startOf(one) === start);
  const fresh = useMemo(() => {
    const staff = {
      secretariat: t("role.SECRETARIAT"),
      credentialsOfficer: t("role.CREDENTIALS_OFFICER"),
      facilitator: t("role.FACILITATOR"),
    };
    const today = new Date(clock.now()).toISOString().slice(0, 10);
    if (edition) return nextEdition(edition, staff);
    if (start === TEMPLATE) return regionalTemplate(staff, today, deviceTimeZone(), suggested);
    return emptyStart(staff, today, deviceTimeZone(), language());
  }, [clock, edition, start, suggested]);
  const draft = stored?.drafts[start] ?? fresh;
  const save = (changes: Partial<Stored>): void =>
    write(JSON.stringify({ step, start, drafts: stored?.drafts ?? {}, ...changes } satisfies Stored));
  return {
    draft,
    step,
    start,
    /** The file from which the draft starts; undefined for a new series. */
    edition,
    /** An idempotency key for importing the draft. */
    key,
    setDraft: (next: ConferenceDraft) => save({ drafts: { ...stored?.drafts, [start]: next } }),
    setStep: (next: Step) => save({ step: next, drafts: { ...stored?.drafts, [start]: draft } }),
    setStart: (next: string) => save({ start: next }),
    remove,
  };
}
