import type { GraphQLResolveInfo } from "graphql";
import type { EntityManager } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { selectedFields } from "../../../platform/graphql/selected-fields.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import type { AdministrationService } from "../../conference-import/administration.service.js";
import type { ConferenceLoader } from "../../conference-import/conference-loader.service.js";
import { type ConferenceFile, FORMAT } from "../../conference-import/file/format.rules.js";
import { ConferenceExists } from "../../conference-import/loading/import-conference.js";
import { accessCodeExpiry } from "../../conference/access/access-codes.service.js";
import { GENERIC_RULE_SET } from "../../conference/checks/shipped-rule-sets.rules.js";
import { dayOf } from "../../conference/clock-times.rules.js";
import { Conference } from "../../conference/conference.entity.js";
import { lockSeriesCodes } from "../../conference/lock-series-codes.js";
import { Series } from "../../conference/series.entity.js";
import { LENGTHS, SERIES_CODE } from "../../conference/structure.rules.js";
import type { SignedIn, SignInService } from "../../identity/sign-in.service.js";
import { type Viewer, viewerOf } from "../../identity/viewer.policy.js";
import { refuseInput, refuseViewer } from "../../refusals.js";
import type { CreateConferenceInput } from "./conference-details.inputs.js";
import { seriesCodeFor } from "../derive-codes.rules.js";
import { type Details, requireDetails, requireTimeZone } from "./require-details.js";
import { requireCode, requireLine } from "../require-values.js";

export interface CreatedConference {
  readonly conference: Conference;
  readonly accessCode: string;
}

/** Creates a conference with nothing but its secretariat, in the same way as the import of such a file. */
export class CreateConferenceService {
  constructor(
    private readonly transactions: Transactions,
    private readonly loader: ConferenceLoader,
    private readonly administration: AdministrationService,
    private readonly signIns: SignInService,
  ) {}

  create(viewer: Viewer, input: CreateConferenceInput): Promise<CreatedConference> {
    if (!viewer.isAdmin)
      refuseViewer("ADMINISTRATOR_ONLY", "Only an administrator of the server may create conferences.");
    return this.transactions.run(viewer, async (tx) => {
      const id = uuidv7();
      const file = await fileOfNewConference(tx, input);
      const options = { conferenceId: id, expiresAt: accessCodeExpiry(file, Date.now()) };
      const { access } = await this.loader.loadInto(tx, file, options).catch((error: unknown) => {
        if (!(error instanceof ConferenceExists)) throw error;
        const message = `The series ${error.series} already has a conference number ${error.number}.`;
        return refuseInput("CODE_IN_USE", "number", message);
      });
      return { conference: await tx.findOneByOrFail(Conference, { id }), accessCode: access[0]!.code };
    });
  }

  /**
   * Signs in as the secretariat if the client selects a token: an administrator who only hands the code over must not
   * appear in the audit trail as the secretariat. Returns null if the first access code was replaced or has expired,
   * because a late retry must still report its success.
   */
  async signInIfAsked(context: Context, conferenceId: string, info: GraphQLResolveInfo): Promise<SignedIn | null> {
    if (!selectedFields(info, "CreateConferenceSuccess").some((name) => name.includes("Token"))) return null;
    try {
      const oneTimeCode = await this.administration.continueAsSecretariat(viewerOf(context), conferenceId);
      return await this.signIns.signIn(oneTimeCode, context.clientAddress);
    } catch (error) {
      if (error instanceof Refusal) return null;
      throw error;
    }
  }
}

/** Checks the input, and returns the file of a conference that has only its secretariat. */
export async function fileOfNewConference(tx: EntityManager, input: CreateConferenceInput): Promise<ConferenceFile> {
  const title = requireLine("title", input.title, LENGTHS.title);
  const taken = await lockSeriesCodes(tx);
  const code =
    input.seriesCode == null
      ? seriesCodeFor(title, new Set(taken))
      : requireCode("seriesCode", input.seriesCode, SERIES_CODE);
  const series = await tx.findOneBy(Series, { code });
  const last = series && (await tx.maximum(Conference, "number", { seriesId: series.id }));
  const {
    titleTranslations: titles,
    theme,
    workingLanguages,
    ...details
  } = requireDetails(input, await defaultsOf(tx, input, last));
  return {
    format: FORMAT,
    series: { code, title: series?.title ?? title },
    conference: {
      ...details,
      ...(theme !== null && { theme }),
      titles,
      workingLanguages: workingLanguages.map(languageTag),
      requiresCredentials: input.requiresCredentials,
    },
    ruleSet: GENERIC_RULE_SET,
    regions: [],
    delegations: [],
    staff: [
      {
        ref: "secretariat",
        name: requireLine("secretariatName", input.secretariatName, LENGTHS.name),
        roles: [{ role: "SECRETARIAT" }],
      },
    ],
    roundTables: [],
    sittings: [],
    consultations: [],
    state: "IN_SESSION",
  };
}

async function defaultsOf(
  tx: EntityManager,
  input: CreateConferenceInput,
  lastNumber: number | null,
): Promise<Details> {
  const timeZone = requireTimeZone(input.timeZone);
  const [{ now }]: [{ now: Date }] = await tx.query("SELECT now()");
  const today = dayOf(now, timeZone);
  const startsOn = input.startsOn ?? (input.endsOn != null && input.endsOn < today ? input.endsOn : today);
  return {
    title: input.title,
    titleTranslations: {},
    theme: null,
    city: "",
    startsOn,
    endsOn: startsOn,
    timeZone,
    workingLanguages: [Locale.EN],
    number: (lastNumber ?? 0) + 1,
  };
}
