import { lazy } from "react";
import { withMessages } from "../messages/messages.js";

const Secretariat = lazy(() => withMessages("secretariat", import("./secretariat/secretariat.js")));
const RecordPage = lazy(() => withMessages("files", import("./files/record-page.js")));
/** The pages for all participants. The others belong to the secretariat. */
const PAGES = new Map([
  [
    "conclusions",
    lazy(() =>
      withMessages(
        "conclusions",
        withMessages("files", withMessages("corrigenda", import("./conclusions/conclusions.js"))),
      ),
    ),
  ],
  ["consultation", lazy(() => withMessages("consultation", import("./consultation/consultation-page.js")))],
  ["files", lazy(() => withMessages("files", import("./files/files-page.js")))],
  [
    "follow-up",
    lazy(() => withMessages("conclusions", withMessages("corrigenda", import("./follow-up/follow-up-page.js")))),
  ],
  ["programme", lazy(() => withMessages("programme", import("./programme/programme-page.js")))],
]);

interface ConferencePageProps {
  readonly id: string;
  readonly page?: string | undefined;
  /** What follows the page in the address, such as the id of a text. */
  readonly path?: string | undefined;
}

/** Opens a page of a conference. The pages of round tables do not need this list, so they do not load it. */
export default function ConferencePage({ id, page = "", path }: ConferencePageProps) {
  if (page === "record" && path) return <RecordPage id={path} key={path} />;
  const Page = PAGES.get(page);
  return Page ? <Page id={id} /> : <Secretariat id={id} page={page || undefined} path={path} />;
}
