import { type EntityManager, IsNull } from "typeorm";
import type { Reader } from "../../../platform/database/database.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../platform/graphql/input.js";
import type { HttpRoute, RouteRequest } from "../../../platform/http/routes.js";
import { sendJson } from "../../../platform/http/send-json.js";
import { runLimited } from "../../../platform/kernel/limited-process.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Semaphore } from "../../../platform/kernel/semaphore.js";
import { MAX_AMENDED_PARAGRAPHS } from "../../../domain/recommendation/amendments/proposing/amendment-limits.js";
import { Amendment } from "../../../domain/recommendation/amendments/amendment.entity.js";
import { AmendmentState } from "../../../domain/recommendation/amendments/amendment.enums.js";
import { changesOf } from "../../../domain/recommendation/amendments/change.rules.js";
import { withTitle } from "../../../domain/recommendation/amendments/title.rules.js";
import { Recommendation } from "../../../domain/recommendation/recommendation.entity.js";
import { isVotable } from "../../../domain/recommendation/recommendation.rules.js";
import { readCurrentText } from "../../../domain/recommendation/versions/text-versions.js";
import { refuseState } from "../../../domain/refusals.js";
import { findAdmission } from "../../../domain/round-table/access.js";
import { requireActingDelegation } from "../../../domain/round-table/acting-delegation.js";
import { maySpeakForDelegation, viewerRoleOf } from "../../../domain/round-table/admission.policy.js";
import type { FileContent } from "../file-content.js";
import { FILE_UPLOAD_MS, READING_MEGABYTES, READING_SECONDS } from "../file-limits.js";
import { readUpload } from "../read-upload.js";
import type { Comparison, ComparisonTask } from "./comparison.js";
import { refuseFile, requireDownloadedVersion } from "./downloaded-version.js";

/** Answers an edited clean text with its changes. It proposes and stores nothing. */
export function amendedFileRoute(reader: Reader): HttpRoute {
  return {
    method: "POST",
    path: "/text-files/amendments/:id",
    access: "token",
    parallelRequests: 16,
    requestTimeout: FILE_UPLOAD_MS,
    handle: async (request, response) => {
      await reader.read((tx) => requireAccess(tx, request));
      const content = await readWordFile(request);
      const { task, ...versions } = await reader.read((tx) => readTask(tx, request, content));
      const { changes, setApart } = await compareInProcess(task);
      sendJson(response, 200, {
        ...versions,
        locale: task.locale,
        changes,
        setApart: [...setApart, ...content.setApart],
        notes: content.notes,
      });
    },
  };
}

/** Only the address says which text is read. Staff who name no delegation compare for nobody. */
async function requireAccess(
  tx: EntityManager,
  { parameters, principal, message }: RouteRequest,
): Promise<{ text: Recommendation; delegationId: string | null }> {
  const text = await tx.findOneBy(Recommendation, { id: requireId(parameters["id"]!), removedAt: IsNull() });
  const admission = text && (await findAdmission(tx, principal!, text.roundTableId));
  if (!text || !admission) return refuse(new NotFound());
  const named = new URLSearchParams(message.url!.split("?")[1]).get("onBehalfOfId");
  const isForNobody = named === null && viewerRoleOf(admission) === "STAFF" && !maySpeakForDelegation(admission);
  const acting = isForNobody
    ? null
    : await requireActingDelegation(tx, admission, named === null ? null : requireId(named), "propose amendments");
  if (!isVotable(text.state))
    refuseState("RECOMMENDATION_STATE", text, `The recommendation is ${text.state} and cannot be amended.`);
  return { text, delegationId: acting?.delegationId ?? null };
}

/** A PDF always gets the same refusal, because it would not help to mend its columns or its password. */
async function readWordFile(request: RouteRequest): Promise<FileContent> {
  let isPdf = false;
  request.message.once("data", (start: Buffer) => (isPdf = start.toString("latin1", 0, 5) === "%PDF-"));
  const content = await readUpload(request).catch((error: unknown) => {
    if (!isPdf) throw error;
  });
  return content?.format === "DOCX" ? content : refuseFile("AMENDED_FILE_IS_PDF");
}

/** An upload can take minutes, so this reads the admission and the text again. */
async function readTask(
  tx: EntityManager,
  request: RouteRequest,
  content: FileContent,
): Promise<{ task: ComparisonTask; downloadedVersion: number; currentVersion: number }> {
  const { text, delegationId } = await requireAccess(tx, request);
  const { id, currentVersion } = text;
  const downloadedVersion = requireDownloadedVersion(content, text);
  const then = await readCurrentText(tx, { id, currentVersion: downloadedVersion });
  const now = downloadedVersion === currentVersion ? then : await readCurrentText(tx, text);
  const own = delegationId ? await tx.findBy(Amendment, { recommendationId: id, proposedById: delegationId }) : [];
  // A settled amendment to an earlier version cannot have come from this file.
  const counted = own.filter(
    ({ state, settledAt, baseVersion }) =>
      settledAt === null ||
      (baseVersion >= downloadedVersion && state !== AmendmentState.WITHDRAWN && state !== AmendmentState.LAPSED),
  );
  const task: ComparisonTask = {
    file: content.paragraphs,
    locale: then.version.originalLocale,
    downloaded: withTitle(then.paragraphs, id, then.version.title),
    current: withTitle(now.paragraphs, id, now.version.title),
    proposed: counted.flatMap(changesOf),
  };
  return { task, downloadedVersion, currentVersion };
}

const comparing = new Semaphore(1, 15_000);

async function compareInProcess(task: ComparisonTask): Promise<Comparison> {
  // A text that is a little too long still gets its changes named.
  if (task.file.length > 2 * MAX_AMENDED_PARAGRAPHS) refuseFile("TEXT_FILE_TOO_MUCH_TEXT", "LIMIT_EXCEEDED");
  const limits = { seconds: READING_SECONDS, heapMegabytes: 0.75 * READING_MEGABYTES };
  const module = new URL("./compare.process.js", import.meta.url);
  const comparison = await comparing.run(() => runLimited<Comparison>(module, task, limits));
  return comparison ?? refuseFile("TEXT_FILE_TOO_COMPLEX", "LIMIT_EXCEEDED");
}
