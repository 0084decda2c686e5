import { useMemo, useState } from "react";
import { Link } from "wouter";
import { SecretariatBadgeNamesDocument } from "../../../api/generated/secretariat.js";
import type { SecretariatBadgeNamesQuery } from "../../../api/generated/types.js";
import { number } from "../../../messages/formats.js";
import { language, t } from "../../../messages/messages.js";
import type { Translator } from "../../../messages/use-translators.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { searchable } from "../../../parts/names.js";
import { type Badge, BadgeSheet, linesBelow, LocalAddressWarning } from "./badge-sheet.js";
import { EarlierCodes } from "./earlier-codes.js";
import { useIssueCodes } from "./use-issue-codes.js";
import { ToOverview } from "../../../parts/frame/to-overview.js";
import type { Conference } from "../parts/types.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { type Participant, useParticipants } from "../parts/use-participants.js";

type Names = NonNullable<SecretariatBadgeNamesQuery["conference"]>;

/** Whether a person may report for the country what it does about the conclusions. */
const mayReport = ({ delegate }: Participant): boolean =>
  delegate?.function === "HEAD" || delegate?.function === "ALTERNATE";

const hasFunction = (person: Participant): boolean =>
  Boolean(person.delegate) ||
  person.isSecretariat ||
  person.isCredentialsOfficer ||
  Boolean(person.appointments?.length) ||
  Boolean(person.translatedRoundTableIds?.length);

/** People are sorted by delegation or role, then by name. */
const placeOf = ({ person, lines }: { readonly person: Participant; readonly lines: readonly string[] }): string =>
  `${lines[0] ?? ""} ${person.displayName}`;

/** Issues access codes and prints them as badges, for selected people or again for one person. */
export function Badges({ conference }: { readonly conference: Conference }) {
  const { described, names, error, reload } = useDescribedPeople(conference.id);
  const issue = useIssueCodes(conference);
  const [search, setSearch] = useState(() => new URLSearchParams(location.search).get("search") ?? "");
  /** Whether the list shows only people without a valid code. The checklist links to this. */
  const [isWithoutCode, setWithoutCode] = useState(() => new URLSearchParams(location.search).has("missing"));
  /** Whether the codes are for progress reports after the conference. The page with the conclusions links to this. */
  const [isForReports, setForReports] = useState(() => new URLSearchParams(location.search).has("reports"));
  const [chosen, choose] = useState<ReadonlySet<string>>(new Set());
  const [replace, setReplace] = useState(false);
  const [badges, setBadges] = useState<readonly Badge[] | null>(null);
  if (!described || !names) return <LoadingContent error={error} retry={reload} />;
  const shown = described.filter(
    ({ person, lines }) =>
      searchable([person.displayName, ...lines].join(" ")).includes(searchable(search)) &&
      !(isWithoutCode && person.hasAccessCode) &&
      !(isForReports && !mayReport(person)),
  );
  const print = async (ids: readonly string[]): Promise<void> => {
    const codes = await issue.run(ids, { replace, isForReports });
    if (codes.size === 0) return;
    reload();
    // Those who got no code stay chosen.
    choose(new Set([...chosen].filter((id) => !codes.has(id))));
    setBadges(badgesOf(described, codes, names));
  };
  const toggle = (id: string): void => {
    const next = new Set(chosen);
    if (!next.delete(id)) next.add(id);
    choose(next);
  };
  // The list is hidden meanwhile, so that no new codes replace those that are not printed yet.
  if (badges)
    return (
      <>
        <h1>{t("desk.badges")}</h1>
        {issue.problem && <Problem message={`${t("badge.interrupted", { count: chosen.size })} ${issue.problem}`} />}
        <BadgeSheet conference={conference} badges={badges} onDone={() => setBadges(null)} />
      </>
    );
  return (
    <>
      <Introduction conference={names} onEnded={reload} />
      <label className="search">
        {t("people.search")}
        <input type="search" value={search} onChange={({ target }) => setSearch(target.value)} dir="auto" />
      </label>
      <Checkbox label={t("badge.withoutCode")} checked={isWithoutCode} onChange={setWithoutCode} />
      <Checkbox
        label={t("badge.forReports")}
        checked={isForReports}
        onChange={(checked) => {
          setForReports(checked);
          choose(new Set()); // people who are no longer shown would otherwise stay chosen
        }}
      />
      <Checkbox label={t("badge.replace")} checked={replace} onChange={setReplace} />
      {replace && <ReplaceWarnings hasSingleSignOn={names.hasSingleSignOn} />}
      <LocalAddressWarning conference={conference} />
      <p className="desk-buttons">
        {chosen.size > 0 && (
          <button
            type="button"
            className="button is-main"
            disabled={issue.isBusy}
            onClick={() => void print([...chosen])}
          >
            {t("badge.issue", { count: chosen.size })}
          </button>
        )}
        <ChooseAll ids={shown.map(({ person }) => person.id)} chosen={chosen} onChoose={choose} />
        {isWithoutCode && described.every(({ person }) => person.hasAccessCode) && (
          <ToOverview conferenceId={conference.id} />
        )}
      </p>
      <Problem message={issue.problem} />
      <p className="quiet" role="status">
        {t("people.shown", { shown: number(shown.length), all: number(described.length) })}
      </p>
      <PeopleList
        shown={shown}
        chosen={chosen}
        isBusy={issue.isBusy}
        onToggle={toggle}
        onAgain={(id) => void print([id])}
      />
    </>
  );
}

/** Returns the badges in the order of the list. `codes` has the access codes by participation. */
function badgesOf(
  described: readonly { readonly person: Participant }[],
  codes: ReadonlyMap<string, string>,
  names: Names,
): Badge[] {
  return described
    .filter(({ person }) => codes.has(person.id))
    .map(({ person }) => ({
      id: person.id,
      name: person.displayName,
      linesIn: (translator) => badgeLines(person, names, translator),
      accessCode: codes.get(person.id)!,
    }));
}

interface ChooseAllProps {
  readonly ids: readonly string[];
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (ids: ReadonlySet<string>) => void;
}

function ChooseAll({ ids, chosen, onChoose }: ChooseAllProps) {
  if (ids.every((id) => chosen.has(id))) return null;
  return (
    <button
      type="button"
      className={chosen.size === 0 ? "button is-main" : "button"}
      onClick={() => onChoose(new Set(ids))}
    >
      {t("badge.chooseAll", { count: ids.length })}
    </button>
  );
}

function Introduction({ conference, onEnded }: { readonly conference: Names; readonly onEnded: () => void }) {
  return (
    <>
      <h1>{t("desk.badges")}</h1>
      <p>{t("badge.words")}</p>
      {conference.hasSingleSignOn && (
        <Link className="button" href={`/conference/${conference.id}/badges/single-sign-on`}>
          {t("badge.singleSignOn")}
        </Link>
      )}
      <EarlierCodes conferenceId={conference.id} onEnded={onEnded} />
    </>
  );
}

/** Loads all people who can get access, with the lines on their badges, in the order of the list. */
export function useDescribedPeople(conferenceId: string) {
  const { participants, ...loading } = useParticipants(conferenceId);
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatBadgeNamesDocument,
    variables: { id: conferenceId },
    requestPolicy: "cache-and-network",
  });
  const names = data?.conference ?? null;
  const described = useMemo(
    () =>
      participants && names
        ? participants
            .filter(hasFunction)
            .map((person) => ({
              person,
              lines: linesBelow(person.displayName, badgeLines(person, names, { language: language(), say: t })),
            }))
            .toSorted((a, b) => placeOf(a).localeCompare(placeOf(b), language()))
        : null,
    [participants, names],
  );
  const reload = (): void => {
    loading.reload();
    refetch();
  };
  return { described, names, error: loading.error ?? error, reload };
}

interface PeopleListProps {
  readonly shown: readonly { readonly person: Participant; readonly lines: readonly string[] }[];
  readonly chosen: ReadonlySet<string>;
  readonly isBusy: boolean;
  readonly onToggle: (id: string) => void;
  readonly onAgain: (id: string) => void;
}

function PeopleList({ shown, chosen, isBusy, onToggle, onAgain }: PeopleListProps) {
  return (
    <ul className="sheet people">
      {shown.map(({ person, lines }) => (
        <li key={person.id}>
          <label className="radio">
            <input type="checkbox" checked={chosen.has(person.id)} onChange={() => onToggle(person.id)} />
            <bdi>{person.displayName}</bdi>
          </label>
          <span className="quiet" dir="auto">
            {lines.join(" · ")}
            {person.hasAccessCode && (
              <>
                {" "}
                <span className="state-mark">{t("badge.hasCode")}</span>
              </>
            )}
          </span>
          <button type="button" className="button is-small" disabled={isBusy} onClick={() => onAgain(person.id)}>
            {t("badge.again")}
            <span className="unseen"> {person.displayName}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Returns the lines below the name in one language: the delegation and the function, or the roles of the staff. */
function badgeLines(person: Participant, names: Names, { language: tag, say }: Translator): readonly string[] {
  const { delegate, appointments } = person;
  const lines: string[] = [];
  if (delegate) {
    const delegation = names.delegations.find(({ id }) => id === delegate.delegation.id);
    const country = delegation?.country?.names.find(({ locale }) => locale === tag.toUpperCase());
    lines.push(country?.name ?? delegation?.organisation ?? "", say(`function.${delegate.function}`));
  }
  if (person.isSecretariat) lines.push(say("role.SECRETARIAT"));
  for (const { role, roundTable } of appointments ?? [])
    lines.push(`${say(`role.${role}`)} · ${names.roundTables.find(({ id }) => id === roundTable.id)?.[tag] ?? ""}`);
  if (person.translatedRoundTableIds?.length) lines.push(say("role.TRANSLATOR"));
  if (person.isCredentialsOfficer) lines.push(say("role.CREDENTIALS_OFFICER"));
  return lines;
}

function ReplaceWarnings({ hasSingleSignOn }: { readonly hasSingleSignOn: boolean }) {
  return (
    <>
      <p className="quiet">
        {t("badge.replaceWords")} {t("badge.replacePrograms")}
      </p>
      {hasSingleSignOn && <p className="notice is-warning">{t("badge.replaceLinks")}</p>}
    </>
  );
}

function Checkbox(props: {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  return (
    <label className="radio">
      <input type="checkbox" checked={props.checked} onChange={({ target }) => props.onChange(target.checked)} />
      {props.label}
    </label>
  );
}
