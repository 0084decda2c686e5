import type { Reader } from "../../platform/database/database.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import type { HttpRoute } from "../../platform/http/routes.js";
import { sendJson } from "../../platform/http/send-json.js";
import { REASONS } from "../../domain/error-reason.enums.js";
import { ApiTokenScope } from "../../domain/identity/api-token.enums.js";
import {
  type AdmissionRow,
  ADMISSIONS,
  maySpeakForDelegation,
  toAdmission,
} from "../../domain/round-table/admission.policy.js";
import { readDesks } from "../../domain/translation-desk/desk-access.js";
import { FILE_UPLOAD_MS } from "./file-limits.js";
import type { Range } from "./find-body.rules.js";
import { readUploadedText } from "./read-upload.js";

/** Answers a Word or PDF file with its text. */
export function textFileRoute(reader: Reader): HttpRoute {
  return {
    method: "POST",
    path: "/text-files",
    access: "token",
    scope: ApiTokenScope.TRANSLATIONS,
    parallelRequests: 16,
    requestTimeout: FILE_UPLOAD_MS,
    handle: async (request, response) => {
      if (!(await mayWriteOrTranslate(reader, request.principal!.accountId)))
        throw new RequestError("FORBIDDEN", REASONS.WRITERS_ONLY, { reason: "WRITERS_ONLY" });
      const query = new URLSearchParams(request.message.url!.split("?")[1]);
      sendJson(response, 200, await readUploadedText(request, localeOf(query), rangeOf(query)));
    },
  };
}

/** At any round table. Its staff and its translators have its desk. */
async function mayWriteOrTranslate(reader: Reader, accountId: string): Promise<boolean> {
  const admissions: AdmissionRow[] = await reader.read((tx) => tx.query(ADMISSIONS, [accountId]));
  if (admissions.map(toAdmission).some(maySpeakForDelegation)) return true;
  return (await readDesks(reader, accountId)).length > 0;
}

function localeOf(query: URLSearchParams): Locale {
  const sent = query.get("locale")?.toUpperCase() ?? Locale.EN;
  if (Object.hasOwn(Locale, sent)) return sent as Locale;
  throw new RequestError("BAD_REQUEST", `The parameter locale must be one of ${Object.keys(Locale).join(", ")}.`);
}

function rangeOf(query: URLSearchParams): Partial<Range> {
  const [first, last] = ["first", "last"].map((name) => {
    const sent = query.get(name);
    if (sent === null) return undefined;
    if (/^[1-9]\d{0,8}$/.test(sent)) return Number(sent);
    throw new RequestError("BAD_REQUEST", `The parameter ${name} must be the place of a paragraph in outline, from 1.`);
  });
  if (first && last && first > last)
    throw new RequestError("BAD_REQUEST", "The parameter first must not be above last.");
  return { ...(first && { first }), ...(last && { last }) };
}
