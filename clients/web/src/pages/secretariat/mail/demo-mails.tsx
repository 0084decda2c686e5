import { Link } from "wouter";
import { SecretariatDemoMailsDocument } from "../../../api/generated/mail.js";
import { t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import { Empty } from "../../../parts/empty.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";

const REFRESH_SECONDS = 2;

/** The mails that the demo shows instead of sending them. A link opens a new tab, which has a sign-in of its own. */
export function DemoMails({ id }: { readonly id: string }) {
  const times = useTimes();
  const { data, error, reload } = usePolledQuery(SecretariatDemoMailsDocument, { id }, REFRESH_SECONDS);
  if (!data) return <LoadingContent error={error} retry={reload} />;
  const mails = data.conference?.demoMails ?? [];
  return (
    <>
      <h1>{t("mail.demo.title")}</h1>
      <p>
        {t("mail.demo.words")} <Link href={`/conference/${id}/mail`}>{t("page.back")}</Link>
      </p>
      {mails.length === 0 && <Empty title={t("mail.demo.none")}>{t("mail.demo.noneWords")}</Empty>}
      {mails.map(({ address, language, subject, text, link, sentAt }) => {
        const [before, after] = text.split(link);
        const direction = { lang: language.toLowerCase(), dir: language === "AR" ? "rtl" : "ltr" };
        return (
          <article key={link} className="panel demo-mail">
            <p className="small quiet">
              <bdi dir="ltr">{address}</bdi> · {times.moment(sentAt)}
            </p>
            <h2 {...direction}>{subject}</h2>
            <p {...direction}>
              {before}
              <a href={link} dir="ltr" target="_blank" rel="noreferrer">
                {location.origin + link}
              </a>
              {after}
            </p>
          </article>
        );
      })}
    </>
  );
}
