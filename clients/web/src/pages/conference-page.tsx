import { lazy } from "react";
import { RecordPage } from "./files/record-page.js";
import { Conclusions } from "./conclusions/conclusions.js";
import { ConsultationPage } from "./consultation/consultation-page.js";
import { FilesPage } from "./files/files-page.js";
import { FollowUpPage } from "./follow-up/follow-up-page.js";
import { ProgrammePage } from "./programme/programme-page.js";

const Secretariat = lazy(() => import("./secretariat/secretariat.js"));
/** The pages for all participants. The others belong to the secretariat. */
const PAGES = new Map([
  ["conclusions", Conclusions],
  ["consultation", ConsultationPage],
  ["files", FilesPage],
  ["follow-up", FollowUpPage],
]);

interface ConferencePageProps {
  readonly id: string;
  readonly page?: string | undefined;
  /** What follows the page in the address, such as the id of a text. */
  readonly path?: string | undefined;
}

/** Opens a page of a conference. */
export default function ConferencePage({ id, page = "", path }: ConferencePageProps) {
  if (page === "record" && path) return <RecordPage id={path} key={path} />;
  if (page === "programme") return <ProgrammePage id={id} path={path} />;
  const Page = PAGES.get(page);
  return Page ? <Page id={id} /> : <Secretariat id={id} page={page || undefined} path={path} />;
}
