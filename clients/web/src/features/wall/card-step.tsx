import { useMemo } from "react";
import { Link } from "wouter";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { StepButton } from "../../parts/forms/step-button.js";
import type { Guidance, Note } from "../region-step/region-step.js";
import { labelOf, sentenceOf, wayOutOf } from "../region-step/step-words.js";
import { subjectsOf } from "../region-step/use-steps.js";
import { Calls, isCalling } from "./calls.js";
import { similarTexts } from "./similar-texts.js";
import type { Loaded, WallState } from "./use-wall.js";

interface CardStepProps {
  readonly loaded: Loaded;
  readonly guidance: Guidance;
  /** Null if the viewer only watches. */
  readonly take: WallState["take"] | null;
}

/** What a region needs from the chair: its calls, and its next step. */
export function CardStep({ loaded, guidance, take }: CardStepProps) {
  const { id, name, region, attempt } = loaded;
  const { step, notes } = guidance;
  const isWaiting = guidance.isWaiting || isCalling(region);
  const texts = region.texts?.recommendations;
  const similar = useMemo(() => similarTexts(texts ?? []), [texts]);
  const label = step && labelOf(step, guidance.isWaiting);
  return (
    <div className="wall-step" data-waiting={isWaiting || undefined}>
      <p className="wall-waiting" role="status">
        {isWaiting && (
          <>
            <Icon name="bell" /> <span className="unseen">{name}: </span>
            {t(take ? "wall.waiting" : "wall.waitingForChair")}
          </>
        )}
      </p>
      <Calls loaded={loaded} mayAnswer={take !== null} />
      {similar && <p className="wall-note">{t("wall.similar", { first: similar[0], second: similar[1] })}</p>}
      {notes.map((note) => (
        <p key={note.kind} className="wall-note">
          {sentenceOf(note)}
          {take && <WayOut note={note} regionId={id} />}
        </p>
      ))}
      <Problem message={attempt.problem} />
      {take && step && label && (
        <StepButton
          isPlain
          label={label}
          subject={subjectsOf(step).join()}
          isBusy={attempt.isBusy}
          onPress={() => take(label, [{ id, name, step }])}
        />
      )}
    </div>
  );
}

function WayOut({ note, regionId }: { readonly note: Note; readonly regionId: string }) {
  const way = wayOutOf(note);
  return (
    way && (
      <Link className="button is-small is-plain" href={`/table/${regionId}${way.path}`}>
        {way.label}
      </Link>
    )
  );
}
