import { type ReactNode, useState } from "react";
import { PersonalDataMentionsDocument } from "../../../api/generated/personal-data.js";
import type { PersonalDataMentionsQuery } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { isTooLongToSearch } from "../../../parts/forms/search-limits.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { TextsWithName } from "./texts.js";

type Mention = NonNullable<NonNullable<PersonalDataMentionsQuery["conference"]>["nameMentions"]>[number];

/** The limit of `Conference.nameMentions`. */
const MAX_MENTIONS = 200;

interface NameErasureProps {
  readonly conferenceId: string;
  readonly name: string;
  /** The participant with this name, if it is that of one. */
  readonly participationId?: string;
  readonly onTextErased: () => void;
  /** Returns the last question. It comes only after the user could see what the answer erases. */
  readonly children: (keptMentionIds: string[], hasMentions: boolean) => ReactNode;
}

/** Shows all fields and texts that have a name. The fields are ticked for erasure. */
export function NameErasure({ conferenceId, name, participationId, onTextErased, children }: NameErasureProps) {
  const [{ data, error, fetching }, execute] = useQuery({
    query: PersonalDataMentionsDocument,
    variables: { id: conferenceId, name: participationId ? null : name, participationId: participationId ?? null },
    requestPolicy: "network-only",
  });
  const [keptIds, setKeptIds] = useState<string[]>([]);
  const mentions = data?.conference?.nameMentions;
  if (!mentions || fetching) return <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />;
  const toggle = (ids: readonly string[]): void =>
    setKeptIds(keptIds.includes(ids[0]!) ? keptIds.filter((other) => !ids.includes(other)) : [...keptIds, ...ids]);
  const erasable = mentions.filter(isErasable);
  const inRecord = mentions.filter((mention) => !isErasable(mention));
  return (
    <div className="name-erasure">
      {erasable.length === 0 ? (
        <p role="status">{t("privacy.noMentions")}</p>
      ) : (
        <fieldset>
          <legend>{t("privacy.mentions")}</legend>
          {linesOf(erasable).map(({ mentionId, kind, excerpt, ids }) => (
            <label key={mentionId} className="radio">
              <input type="checkbox" checked={!keptIds.includes(mentionId)} onChange={() => toggle(ids)} />
              <span>
                <span className="small quiet">{t(`privacy.mention.${kind}`)}</span> <bdi>{excerpt}</bdi>
              </span>
            </label>
          ))}
        </fieldset>
      )}
      {erasable.length === MAX_MENTIONS && <p>{t("privacy.firstMentions", { count: MAX_MENTIONS })}</p>}
      {inRecord.length > 0 && (
        <div>
          <p>{t("privacy.inRecord")}</p>
          {inRecord.map(({ mentionId, excerpt }) => (
            <p key={mentionId} className="quiet">
              <bdi>{excerpt}</bdi>
            </p>
          ))}
        </div>
      )}
      {!isTooLongToSearch(name) && <TextsWithName conferenceId={conferenceId} name={name} onErased={onTextErased} />}
      <p className="small quiet">
        {t("privacy.otherSpellings")}{" "}
        {participationId && t("privacy.ownTextsFirst", { button: t("privacy.showTexts") })}
      </p>
      {children(keptIds, erasable.length > 0)}
    </div>
  );
}

const isErasable = (mention: Mention): mention is Mention & { kind: Exclude<Mention["kind"], "RECORD"> } =>
  mention.kind !== "RECORD";

/** Places that look the same, such as an item and its copies in the regions, share a line. */
function linesOf<One extends Mention>(mentions: readonly One[]): (One & { ids: string[] })[] {
  const lines = new Map<string, One & { ids: string[] }>();
  for (const mention of mentions) {
    const key = `${mention.kind} ${mention.excerpt}`;
    lines.set(key, { ...mention, ids: [...(lines.get(key)?.ids ?? []), mention.mentionId] });
  }
  return [...lines.values()];
}
