import "./drafting-group.css";
import { lazy, Suspense, useState } from "react";
import { Link } from "wouter";
import { TextDraftingGroupsDocument } from "../../api/generated/drafting-groups.js";
import type { DraftingGroupFieldsFragment as Group } from "../../api/generated/types.js";
import { isOfDraftingGroup } from "../../live/event-subjects.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { nameOf } from "../../parts/names.js";
import { Pieces } from "../../parts/text/pieces.js";
import { SHORT_SPREAD } from "../../live/round-table-feed.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { ReturnDialog } from "./return-dialog.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";

/** It brings the forms of the staff, which phones do not need. */
const AddMember = lazy(() => import("./add-member.js"));

interface TextWithGroups {
  readonly id: string;
  readonly draftingGroups: readonly unknown[];
  readonly copyFor: object | null;
}

/** Says which drafting group has or had a text. Most texts have none, and then no query is sent. */
export const DraftingGroups = withErrorBoundary(function DraftingGroups({
  text,
  mayPreside,
}: {
  readonly text: TextWithGroups;
  readonly mayPreside: boolean;
}) {
  if (text.draftingGroups.length === 0 && !text.copyFor) return null;
  return <Groups textId={text.id} mayPreside={mayPreside} />;
});

interface GroupsProps {
  readonly textId: string;
  readonly mayPreside: boolean;
}

/** The groups of a text with the way to their round tables and their history. In a group, it leads back. */
function Groups({ textId, mayPreside }: GroupsProps) {
  const { data, error, refetch } = useRoundTableQuery(
    TextDraftingGroupsDocument,
    { id: textId, locale: locale() },
    { changedBy: isOfDraftingGroup, spread: mayPreside ? 0 : SHORT_SPREAD },
  );
  if (!data?.recommendation) return <Loading error={error} retry={refetch} />;
  const { draftingGroups, copyFor } = data.recommendation;
  return (
    <>
      {(copyFor ? [copyFor] : draftingGroups).map((group) => (
        <section key={group.code} className="notice drafting-group" aria-label={t("group.title")}>
          <p>{sentenceOf(group, copyFor !== null)}</p>
          <GroupActions
            group={group}
            isInGroup={copyFor !== null}
            textId={textId}
            mayPreside={mayPreside}
            onChanged={refetch}
          />
          {!copyFor && group.amendments.length > 0 && <History amendments={group.amendments} />}
        </section>
      ))}
    </>
  );
}

function sentenceOf({ delegations, returnedAt, returnedVersion }: Group, isInGroup: boolean): string {
  if (isInGroup) return t(returnedAt ? "group.gaveBack" : "group.ownCopy");
  const names = list(delegations.map((delegation) => nameOf(delegation)));
  if (!returnedAt) return t("group.hasText", { names });
  return returnedVersion ? t("group.returned", { names, number: returnedVersion }) : t("group.unchanged", { names });
}

interface GroupActionsProps extends GroupsProps {
  readonly group: Group;
  readonly isInGroup: boolean;
  readonly onChanged: () => void;
}

function GroupActions({ group, isInGroup, textId, mayPreside, onChanged }: GroupActionsProps) {
  const [isAsking, setAsking] = useState(false);
  const { origin, roundTable, returnedAt } = group;
  const label = t(isInGroup ? "group.giveBack" : "group.takeBack");
  return (
    <div className="row-of-buttons">
      {isInGroup && origin && (
        <Link className="button is-small" href={`/table/${origin.agendaItem.roundTable.id}/text/${origin.id}`}>
          {t("group.toRoundTable")}
        </Link>
      )}
      {!isInGroup && roundTable && !returnedAt && (
        <Link className="button is-small" href={`/table/${roundTable.id}`}>
          {t("group.toGroup")}
        </Link>
      )}
      {mayPreside && !returnedAt && (
        <button type="button" className="button is-small" onClick={() => setAsking(true)}>
          {label} …
        </button>
      )}
      {mayPreside && !returnedAt && (
        <Suspense>
          <AddMember group={group} onAdded={onChanged} />
        </Suspense>
      )}
      {isAsking && <ReturnDialog textId={textId} label={label} onClose={() => setAsking(false)} />}
    </div>
  );
}

const OUTCOMES = {
  ADOPTED: "group.taken",
  ACCEPTED_BY_SPONSORS: "group.taken",
  REJECTED: "group.notTaken",
  OUT_OF_ORDER: "group.notTaken",
  LAPSED: "group.lapsed",
  WITHDRAWN: "group.withdrawn",
  PROPOSED: "group.leftOpen",
  IN_ORDER: "group.leftOpen",
  PUT_TO_VOTE: "group.leftOpen",
} as const;

function History({ amendments }: { readonly amendments: Group["amendments"] }) {
  return (
    <details>
      <summary>{t("group.history", { count: amendments.length })}</summary>
      <ol>
        {amendments.map(({ symbol, state, isDisowned, proposedBy, pieces }) => (
          <li key={symbol}>
            <strong>
              <bdi>{nameOf(proposedBy)}</bdi>
            </strong>{" "}
            · {t(OUTCOMES[state])}
            {isDisowned && <> · {t("group.disowned")}</>}
            <p dir="auto">
              <Pieces pieces={pieces} />
            </p>
          </li>
        ))}
      </ol>
    </details>
  );
}
