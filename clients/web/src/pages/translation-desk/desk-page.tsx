import "./translation-desk.css";
import { Link } from "wouter";
import { FrameViewerDocument } from "../../api/generated/frame.js";
import { OwnTranslationDesksDocument } from "../../api/generated/translation-desk.js";
import type { Locale } from "../../api/generated/types.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { Empty } from "../../parts/empty.js";
import { Icon } from "../../parts/icon.js";
import { Menu } from "../../parts/menu.js";
import { AccountMenu } from "../../parts/frame/status-strip.js";
import { Strip } from "../../parts/frame/strip.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Editor } from "./editor.js";
import { Queue } from "./queue.js";
import { type Desk, keyOf, nameOfTask, unreadTasks } from "./tasks.js";
import { useDesk, useLanguages, useWork } from "./use-desk.js";

/** The translation desk of a round table: its live queue, and one task at a time. */
export default function DeskPage({ id }: { readonly id: string }) {
  const [into, chooseLanguages] = useLanguages();
  const { desk, error, ended, isBehind, reload } = useDesk(id, into);
  const [{ data: person }] = useQuery({ query: FrameViewerDocument });
  if (ended === "REVOKED" || ended === "NOT_FOUND")
    return (
      <MissingPage
        isLoading={false}
        error={undefined}
        reason="queue.noAccess"
        advice="queue.noAccessWords"
        retry={reload}
      />
    );
  if (!desk) return <MissingPage isLoading={!error && !ended} error={error} reason="connection.ended" retry={reload} />;
  const phase = ended ? "ended" : isBehind ? "outdated" : "live";
  return (
    <div className="translating">
      <Strip title={t("queue.desk")}>
        <p className="connection" data-phase={phase} role="status">
          <i aria-hidden="true" />
          {t(`connection.${phase}`)}
        </p>
        <AccountMenu who={person?.viewer.displayName ?? "…"} guide="translator" />
      </Strip>
      <Workplace id={id} desk={desk} into={into}>
        <RoundTableMenu id={id} desk={desk} />
        <LanguageMenu desk={desk} into={into} choose={chooseLanguages} />
      </Workplace>
    </div>
  );
}

function Workplace({
  id,
  desk,
  into,
  children,
}: {
  readonly id: string;
  readonly desk: Desk;
  readonly into: readonly Locale[] | null;
  readonly children: React.ReactNode;
}) {
  // Who has chosen languages gets all their tasks.
  const unread = into ? [] : unreadTasks(desk);
  const work = useWork(id, desk, unread);
  const empty = unread.length > 0 ? "queue.emptyForReaders" : "queue.empty";
  const { task, saved } = work;
  const note = (
    <p className="translating-saved" role="status">
      {saved && (
        <>
          <Icon name="check" /> {t("queue.saved", { name: nameOfTask(saved) })}{" "}
          {saved.kind !== "PROPOSAL" && (
            <button type="button" className="button is-small" onClick={() => work.open(saved)}>
              {t("queue.correct")}
            </button>
          )}
        </>
      )}
    </p>
  );
  return (
    <div className="translating-body">
      <main>
        {task ? (
          <Editor key={keyOf(task)} task={task} desk={desk} work={work} note={note} />
        ) : (
          <div className="translating-task">
            <h1 className="unseen">{t("queue.desk")}</h1>
            {!work.isChoosing && (
              <Empty
                title={t(desk.isOver ? "queue.over" : desk.open.length > unread.length ? "queue.allTaken" : empty)}
              >
                {t(desk.isOver ? "queue.overWords" : "queue.emptyWords")}
              </Empty>
            )}
            {note}
          </div>
        )}
      </main>
      <Queue desk={desk} into={into} unread={unread} current={task} onOpen={work.open}>
        {children}
      </Queue>
    </div>
  );
}

function RoundTableMenu({ id, desk }: { readonly id: string; readonly desk: Desk }) {
  const [{ data }, execute] = useQuery({ query: OwnTranslationDesksDocument, variables: { locale: locale() } });
  const others = data?.translationDesks.filter(({ roundTableId, isOver }) => roundTableId !== id && !isOver) ?? [];
  return (
    <Menu label={desk.title} onOpen={() => execute({ requestPolicy: "network-only" })}>
      {others.map(({ roundTableId, title }) => (
        <Link key={roundTableId} className="button" href={`/desk/${roundTableId}`} dir="auto">
          {title}
        </Link>
      ))}
      <Link className="button" href={desk.isAssigned ? "/" : `/table/${id}`}>
        {t(desk.isAssigned ? "page.toLobby" : "queue.toRoundTable")}
      </Link>
    </Menu>
  );
}

interface LanguageMenuProps {
  readonly desk: Desk;
  readonly into: readonly Locale[] | null;
  readonly choose: (into: readonly Locale[]) => void;
}

function LanguageMenu({ desk: { languages }, into, choose }: LanguageMenuProps) {
  const chosen = languages.flatMap((one) => (into?.includes(one.locale) === false ? [] : one.locale));
  const names = list(chosen.map((one) => t(`language.${one}`)));
  const label =
    chosen.length === languages.length
      ? t("queue.intoAll")
      : chosen.length === 0
        ? t("queue.intoNone")
        : t("queue.into", { names });
  return (
    <Menu label={label}>
      {languages.map(({ locale: one, openCount, readerCount }) => (
        <label key={one} className="tick">
          <input
            type="checkbox"
            checked={chosen.includes(one)}
            onChange={({ target }) =>
              choose(target.checked ? [...chosen, one] : chosen.filter((other) => other !== one))
            }
          />
          <span>
            {t(`language.${one}`)}
            <span className="small quiet translating-counts">
              {t("queue.languageCounts", { open: openCount, readers: readerCount })}
            </span>
          </span>
        </label>
      ))}
    </Menu>
  );
}
