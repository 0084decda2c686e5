import type { IncomingMessage, ServerResponse } from "node:http";
import { isDeepStrictEqual } from "node:util";
import type { Transactions } from "../../../event-log/transactions.js";
import { requireTranslations } from "../../../platform/graphql/translations.js";
import { readBody } from "../../../platform/http/read-body.js";
import type { HttpRoute, RouteRequest } from "../../../platform/http/routes.js";
import { Conference } from "../../conference/conference.entity.js";
import type { ConferenceChangeHook } from "../../conference/conference.service.js";
import { lockConference } from "../../conference/lock-conference.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import type { Renderer } from "../formats/renderer.js";
import { Emblem } from "./emblem.entity.js";
import { emblemError, MAX_EMBLEM_BYTES, sizeOfPng, signatureProblem } from "./emblem-problems.js";
import type { SetOrganisationNameInput } from "./masthead.inputs.js";

/** Enough for the largest file with 300 kbit/s. */
export const EMBLEM_UPLOAD_MS = 60_000;
const ACTION = "Changing the masthead";

/** Changes the name and the emblem of the organisation. They decide nothing, so the audit trail does not record their values. */
export class MastheadService {
  constructor(
    private readonly transactions: Transactions,
    private readonly renderer: Renderer,
    private readonly onChange: ConferenceChangeHook,
  ) {}

  readonly route: HttpRoute = {
    method: "PUT",
    path: "/emblems/:conferenceId",
    access: "token",
    parallelRequests: 2,
    requestTimeout: EMBLEM_UPLOAD_MS,
    handle: (request, response) => this.uploadEmblem(request, response),
  };

  setOrganisationName(viewer: Viewer, { conferenceId, names }: SetOrganisationNameInput): Promise<Conference> {
    return this.transactions.run(viewer, async (tx) => {
      const conference = await lockConference(tx, viewer, conferenceId, ACTION);
      const lines = names.map(({ locale, text }) => ({ locale, text: text.replace(/[\t\r\n]+/g, " ") }));
      const organisationNames = requireTranslations("names", lines, 200);
      await tx.update(Conference, { id: conference.id }, { organisationNames });
      if (!isDeepStrictEqual(organisationNames, conference.organisationNames)) await this.onChange(tx, conference.id);
      return { ...conference, organisationNames };
    });
  }

  removeEmblem(viewer: Viewer, conferenceId: string): Promise<Conference> {
    return this.transactions.run(viewer, async (tx) => {
      const conference = await lockConference(tx, viewer, conferenceId, ACTION);
      const { affected } = await tx.delete(Emblem, { conferenceId: conference.id });
      if (affected) await this.onChange(tx, conference.id);
      return conference;
    });
  }

  private async uploadEmblem({ message, parameters, principal }: RouteRequest, response: ServerResponse) {
    const viewer = principal as Viewer;
    // Only the secretariat can make the server read and decode a file.
    const { id: conferenceId } = await this.transactions.run(viewer, (tx) =>
      lockConference(tx, viewer, parameters["conferenceId"]!, ACTION),
    );
    const file = await readPicture(message);
    const png = Buffer.from(await this.renderer.render({ format: "EMBLEM", base64: file.toString("base64") }));
    await this.transactions.run(viewer, async (tx) => {
      await lockConference(tx, viewer, conferenceId, ACTION);
      await tx.upsert(Emblem, { conferenceId, png, ...sizeOfPng(png) }, ["conferenceId"]);
      await this.onChange(tx, conferenceId);
    });
    response.writeHead(204).end();
  }
}

/** Reads a file that starts like a PNG or JPEG file. Stops reading as soon as it is too large. */
async function readPicture(message: IncomingMessage): Promise<Buffer> {
  const file = await readBody(message, MAX_EMBLEM_BYTES);
  if (!file) throw emblemError("EMBLEM_TOO_LARGE");
  const problem = signatureProblem(file);
  if (problem) throw emblemError(problem);
  return file;
}
