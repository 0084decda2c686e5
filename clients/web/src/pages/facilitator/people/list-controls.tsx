import { useState } from "react";
import {
  FacilitatorCloseSpeakersListDocument,
  FacilitatorOpenSpeakersListDocument,
} from "../../../api/generated/facilitator-actions.js";
import type { Item } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { t } from "../../../messages/messages.js";

export const USUAL_SPEAKING_SECONDS = 180;
const MINUTES = [1, 2, 3, 5, 10];

/** Opens and closes the speakers' list, and sets the time for each speaker, also for those who wait. */
export function ListControls({ item }: { readonly item: Item }) {
  const { act, report } = useAct();
  const { isOpen, seconds, queue } = item.speakersList;
  const [time, setTime] = useState(seconds ?? USUAL_SPEAKING_SECONDS);
  const input = { agendaItemId: item.id };
  const isChanged = time !== seconds;
  const open = () =>
    act(FacilitatorOpenSpeakersListDocument, { input: { ...input, seconds: time, appliesToWaiting: isChanged } });
  const close = () => act(FacilitatorCloseSpeakersListDocument, { input });
  // Only opening sets the time, so a closed list is closed again.
  const changeTime = async (): Promise<void> => {
    if ((await open()) && (isOpen || (await close()))) report(t("speakers.timeChanged"), null);
  };
  return (
    <div className="open-list">
      <select aria-label={t("speakers.time")} value={time} onChange={({ target }) => setTime(Number(target.value))}>
        {[...new Set([...MINUTES.map((minutes) => minutes * 60), seconds ?? time])]
          .sort((a, b) => a - b)
          .map((limit) => (
            <option key={limit} value={limit}>
              {t("speakers.minutesEach", { count: limit / 60 })}
            </option>
          ))}
      </select>
      {isChanged && (isOpen || queue.length > 0) && (
        <button type="button" className="button" onClick={() => void changeTime()}>
          {t("speakers.changeTime")}
        </button>
      )}
      <button
        key={String(isOpen)}
        type="button"
        className={isOpen ? "button is-small is-plain" : "button"}
        onClick={() => void (isOpen ? close() : open())}
      >
        {t(isOpen ? "speakers.closeList" : "speakers.openList")}
      </button>
    </div>
  );
}
