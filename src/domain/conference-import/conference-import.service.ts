import type { Transactions } from "../../event-log/transactions.js";
import { DataRejected } from "../../platform/database/batch-insert.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { accessCodeExpiry } from "../conference/access/access-codes.service.js";
import { Conference } from "../conference/conference.entity.js";
import { Series } from "../conference/series.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { type ConferenceFile, readConferenceFile } from "./file/conference-file.rules.js";
import { ConferenceFileRejected, EditionExists } from "./conference-import.errors.js";
import type { ImportConferenceInput } from "./conference-import.inputs.js";
import { ConferencePreview } from "./conference-import.types.js";
import { ConferenceExists, type ConferenceLoader, type IssuedAccess } from "./conference-loader.service.js";
import { renamedSeries } from "./loading/import-conference.js";
import { pointerTo } from "../conference/checks/problem.rules.js";

/** The imported conference. `access` is empty if an earlier request with the same idempotency key imported it. */
export interface ImportResult {
  readonly conference: Conference;
  readonly access: readonly IssuedAccess[];
}

/** Previews and imports conference files for administrators who use the API. */
export class ConferenceImportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly loader: ConferenceLoader,
  ) {}

  /** Tries the import without changing anything, and returns a summary of the conference that it would create. */
  async preview(viewer: Viewer, { file: text, asPracticeCopy }: ImportConferenceInput): Promise<ConferencePreview> {
    requireAdmin(viewer);
    const file = readValid(text);
    const options = { asPracticeCopy, expiresAt: accessCodeExpiry(file, Date.now()) };
    if (asPracticeCopy) {
      const copy = await this.loader.tryLoad(file, options).catch(refuseRejected);
      return new ConferencePreview(copy, { series: false, edition: false, formerTitle: null });
    }
    const series = await this.transactions.read((tx) => tx.existsBy(Series, { code: file.series.code }));
    const renamed = await this.transactions.read((tx) => renamedSeries(tx, file));
    const edition = await this.loader.tryLoad(file, options).then(
      () => false,
      (error: unknown) => error instanceof ConferenceExists || refuseRejected(error),
    );
    return new ConferencePreview(file, { series, edition, formerTitle: renamed?.title ?? null });
  }

  /** Imports a file in one transaction. */
  async import(viewer: Viewer, input: ImportConferenceInput): Promise<ImportResult> {
    requireAdmin(viewer);
    const file = readValid(input.file);
    const { asPracticeCopy } = input;
    return this.transactions
      .run(viewer, async (tx) => {
        const conferenceId = uuidv7();
        const expiresAt = accessCodeExpiry(file, Date.now());
        const { access } = await this.loader.loadInto(tx, file, { conferenceId, expiresAt, asPracticeCopy });
        return { conference: await tx.findOneByOrFail(Conference, { id: conferenceId }), access };
      })
      .catch((error: unknown) => {
        if (error instanceof ConferenceExists) return refuse(new EditionExists(error.series, error.number));
        return refuseRejected(error);
      });
  }
}

function requireAdmin(viewer: Viewer): void {
  // Commands on the server do not need this permission.
  if (!viewer.isAdmin)
    refuseViewer("ADMINISTRATOR_ONLY", "Only an administrator of the server may import conferences.");
}

function readValid(text: string): ConferenceFile {
  const reading = readConferenceFile(text);
  return reading.ok ? reading.file : refuse(new ConferenceFileRejected(reading.problems));
}

/** Returns the problem to the client if the database did not accept the file. Throws other errors. */
function refuseRejected(error: unknown): never {
  if (error instanceof DataRejected)
    refuse(
      new ConferenceFileRejected([{ pointer: pointerTo(error.path), sentence: error.sentence, kind: "CONFLICT" }]),
    );
  throw error;
}
