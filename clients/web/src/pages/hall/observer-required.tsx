import { Link } from "wouter";
import { t } from "../../messages/messages.js";
import { useSignOut } from "../../parts/frame/use-sign-out.js";

/** What a person gets who may see more than the hall. */
export function ObserverRequired({ id }: { readonly id: string }) {
  const { signOut, question } = useSignOut();
  return (
    <main className="page hall-refusal">
      <h1>{t("takingPart.ownCode")}</h1>
      <p>{t("takingPart.ownCodeWhy")}</p>
      <p>{t("takingPart.ownCodeHow")}</p>
      <p className="hall-refusal-actions">
        <Link className="button" href={`/table/${id}`}>
          {t("takingPart.toTable")}
        </Link>
        <button type="button" className="button" onClick={signOut}>
          {t("page.signOut")}
        </button>
      </p>
      {question}
    </main>
  );
}
