import { t } from "../../messages/messages.js";

/** Prints the results of the consultation in which it stands, without the others on the page. */
export function PrintButton() {
  const printOwn = (button: HTMLElement): void => {
    const section = button.closest("section");
    section?.setAttribute("data-printed", "");
    addEventListener("afterprint", () => section?.removeAttribute("data-printed"), { once: true });
    print();
  };
  return (
    <button type="button" className="button no-print" onClick={({ currentTarget }) => printOwn(currentTarget)}>
      {t("consultation.print")}
    </button>
  );
}
