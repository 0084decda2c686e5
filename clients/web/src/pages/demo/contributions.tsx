import { DemoContributionsDocument } from "../../api/generated/demo.js";
import type { DemoContributionsQuery, Locale } from "../../api/generated/types.js";
import { attributesOf, Label, useTranslated } from "../../features/translation/translated.js";
import type { Parent } from "../../features/translation/translation-store.js";
import { locale, t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { nameOf } from "../../parts/names.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";
import { useEntrance } from "./use-entrance.js";

type Item = NonNullable<DemoContributionsQuery["roundTable"]>["agendaItems"][number];

interface Contribution {
  readonly id: string;
  readonly kind: "idea" | "text" | "comment" | "amendment";
  readonly at: string;
  readonly by: Parameters<typeof nameOf>[0] | null;
  readonly words: string | null;
  /** The language of an idea or a comment, and where its translations are. */
  readonly written?: { readonly locale: Locale | null; readonly parent: Parent };
  /** Whether a change that is settled was adopted. */
  readonly isAdopted?: boolean | undefined;
  readonly positions?: { readonly support: number; readonly oppose: number };
}

const SHOWN_COUNT = 30;

/** What the delegations have written, the newest first. */
export function Contributions({ roundTableId }: { readonly roundTableId: string }) {
  const { session } = useApp();
  const { enter } = useEntrance(session);
  const { data } = useRoundTableQuery(
    DemoContributionsDocument,
    { id: roundTableId, locale: locale() },
    { changedBy: ({ __typename }) => /^(Idea|Position|Comment|Amendment|Recommendation|RoundTable)/.test(__typename) },
  );
  const all = data?.roundTable?.agendaItems.flatMap(contributionsTo) ?? [];
  const shown = all.sort((a, b) => b.at.localeCompare(a.at) || b.id.localeCompare(a.id)).slice(0, SHOWN_COUNT);
  return (
    <aside className="watch-side" aria-labelledby="watch-said" tabIndex={0}>
      {data?.roundTable?.state === "CLOSED" ? (
        <button type="button" className="button is-main" onClick={() => enter("watch")}>
          {t("demo.again")}
        </button>
      ) : (
        <div className="watch-roles" role="group" aria-labelledby="watch-part">
          <b id="watch-part">{t("demo.takePart")}</b>
          {(["delegate", "facilitator"] as const).map((role) => (
            <button type="button" className="button" key={role} onClick={() => enter(role)}>
              {t(`demo.role.${role}`)}
            </button>
          ))}
        </div>
      )}
      <h2 id="watch-said">{t("demo.said")}</h2>
      <p className="watch-note">{t(shown.length === 0 ? "demo.nothingYet" : "demo.invented")}</p>
      <ol>
        {shown.map(({ id, kind, by, words, written, positions, isAdopted }) => (
          <li key={id} data-kind={kind}>
            <p>
              {by && <b>{nameOf(by)}</b>} <span>{t(`demo.kind.${kind}`)}</span>
            </p>
            {written && words ? <TranslatedWords id={id} text={words} {...written} /> : <p dir="auto">{words}</p>}
            {positions && (
              <p className="watch-note">
                {t("demo.positions", positions)}
                {isAdopted !== undefined && <b> · {t(isAdopted ? "demo.adopted" : "demo.dropped")}</b>}
              </p>
            )}
          </li>
        ))}
      </ol>
    </aside>
  );
}

function TranslatedWords({
  id,
  text,
  locale: language,
  parent,
}: { readonly id: string; readonly text: string } & NonNullable<Contribution["written"]>) {
  const translated = useTranslated({ id, locale: language, texts: [text] }, parent);
  const words = translated.parts[0]!;
  return (
    <>
      <p {...attributesOf(words)}>{words.text}</p>
      <Label of={translated} />
    </>
  );
}

function contributionsTo({ id: agendaItemId, breakout, recommendations }: Item): Contribution[] {
  const ideas = (breakout?.ideas.edges ?? []).map(({ node }): Contribution => ({
    id: node.id,
    kind: "idea",
    at: node.postedAt,
    by: node.delegation,
    words: node.body,
    written: { locale: node.locale, parent: { agendaItemId } },
  }));
  return [...ideas, ...recommendations.flatMap(contributionsToText)];
}

function contributionsToText({
  id,
  proposedAt,
  proposedBy,
  title,
  comments,
  amendments,
}: Item["recommendations"][number]): Contribution[] {
  return [
    { id, kind: "text", at: proposedAt, by: proposedBy, words: title },
    ...comments.edges.map(({ node }): Contribution => ({
      id: node.id,
      kind: "comment",
      at: node.postedAt,
      by: node.author.delegation,
      words: node.body,
      written: { locale: node.locale, parent: { textId: id } },
    })),
    ...amendments.map((one): Contribution => ({
      id: one.id,
      kind: "amendment",
      at: one.proposedAt,
      by: one.proposedBy,
      words: changedWords(one.pieces),
      isAdopted: one.settledAt === null ? undefined : one.state === "ADOPTED",
      positions: { support: one.supporterIds.length, oppose: one.opponentIds.length },
    })),
  ];
}

/** Returns the words that an amendment adds, in brackets as in the hall, after the few words before them. */
function changedWords(pieces: readonly { readonly op: string; readonly text: string }[]): string {
  const first = pieces.findIndex(({ op }) => op !== "EQUAL");
  const last = pieces.findLastIndex(({ op }) => op !== "EQUAL");
  const changed = pieces.slice(first, last + 1).filter(({ op }) => op !== "DELETE");
  const before = (pieces[first - 1]?.text ?? "").split(" ").slice(-4).join(" ");
  return `… ${before}[${changed.map(({ text }) => text).join("") || "–"}]`;
}
