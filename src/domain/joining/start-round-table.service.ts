import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireDistinct } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import type { AdministrationService } from "../conference-import/administration.service.js";
import type { ConferenceLoader } from "../conference-import/conference-loader.service.js";
import type { ConferenceFile } from "../conference-import/file/format.rules.js";
import { accessCodeExpiry } from "../conference/access/access-codes.service.js";
import type { RuleSet } from "../conference/checks/rule-set-format.rules.js";
import { GENERIC_RULE_SET, ROUND_TABLE_RULES_CODE } from "../conference/checks/shipped-rule-sets.rules.js";
import { Conference } from "../conference/conference.entity.js";
import { LENGTHS, MOST } from "../conference/structure.rules.js";
import type { SignedIn, SignInService } from "../identity/sign-in.service.js";
import { requireSecret } from "../identity/starter-secrets.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { fileOfNewConference } from "../structure/conference/create-conference.service.js";
import { requireCountry, requireLength, requireLine } from "../structure/require-values.js";
import { DecisionMethod } from "./joining.enums.js";
import { JoiningOpenedEvent } from "./joining.events.js";
import type { StartRoundTableInput } from "./joining.inputs.js";
import { storeJoining } from "./open-joining.js";
import type { StarterService } from "./starter.service.js";

export interface StartedRoundTable {
  readonly conference: Conference;
  readonly roundTable: RoundTable;
  readonly accessCode: string;
  /** A sign-in of the chair. */
  readonly signedIn: SignedIn;
}

/** Creates a conference with one round table, opens joining, and signs the administrator in as secretariat and chair. */
export class StartRoundTableService {
  constructor(
    private readonly transactions: Transactions,
    private readonly loader: ConferenceLoader,
    private readonly administration: AdministrationService,
    private readonly signIns: SignInService,
    private readonly starters: StarterService,
  ) {}

  async start(caller: Viewer, input: StartRoundTableInput, address: string): Promise<StartedRoundTable> {
    const { starterSecret } = input;
    const viewer = await this.starters.requireAdministrator(caller, starterSecret);
    if (starterSecret != null) requireSecret("starterSecret", starterSecret);
    const started = await this.transactions.run(viewer, async (tx) => {
      const conferenceId = uuidv7();
      const accessCode = await this.create(tx, conferenceId, input);
      return {
        conference: await tx.findOneByOrFail(Conference, { id: conferenceId }),
        roundTable: await tx.findOneByOrFail(RoundTable, { conferenceId }),
        accessCode,
      };
    });
    return { ...started, signedIn: await this.signInAsChair(viewer, started.conference.id, input, address) };
  }

  async signInAsChair(
    caller: Viewer,
    conferenceId: string,
    { starterSecret }: StartRoundTableInput,
    address: string,
  ): Promise<SignedIn> {
    const viewer = await this.starters.requireAdministrator(caller, starterSecret);
    const oneTimeCode = await this.administration.continueAsSecretariat(viewer, conferenceId, starterSecret);
    return this.signIns.signIn(oneTimeCode, address);
  }

  /** Returns the access code of the chair. */
  private async create(tx: Transaction, conferenceId: string, input: StartRoundTableInput): Promise<string> {
    const file = await fileOf(tx, input);
    const expiresAt = accessCodeExpiry(file, Date.now());
    const { access } = await this.loader.loadInto(tx, file, { conferenceId, expiresAt });
    const { id: roundTableId } = await tx.findOneByOrFail(RoundTable, { conferenceId });
    await tx.update(AgendaItem, { roundTableId }, { titleLocale: input.titleLocale ?? null });
    const allowsNewCountries = file.delegations.length === 0;
    await storeJoining(tx, conferenceId, allowsNewCountries);
    tx.publish(JoiningOpenedEvent, conferenceId, { conferenceId, allowsNewCountries });
    return access[0]!.code;
  }
}

async function fileOf(tx: Transaction, input: StartRoundTableInput): Promise<ConferenceFile> {
  const name = requireLine("chairName", input.chairName, LENGTHS.name);
  const { timeZone, workingLanguages = null } = input;
  const details = { title: input.title, timeZone, workingLanguages, secretariatName: name, requiresCredentials: false };
  const file = await fileOfNewConference(tx, details);
  const { title } = file.conference;
  const titles = input.agenda?.length ? input.agenda : [title];
  requireLength("agenda", titles, MOST.agendaItems);
  const agenda = titles.map((one, index) => ({
    title: requireLine(`agenda.${index}`, one, LENGTHS.title),
    kind: "DECISION" as const,
    recommendations: [],
    earlierConclusions: [],
  }));
  const ref = "plenary";
  return {
    ...file,
    ruleSet: rulesFor(input.decisionMethod),
    delegations: requireCountries(input).map((country) => ({
      ref: country.toLowerCase(),
      country,
      kind: "MEMBER",
      credentials: "ACCEPTED",
      delegates: [],
    })),
    staff: [{ ref: "chair", name, roles: [{ role: "SECRETARIAT" }, { role: "FACILITATOR", roundTable: ref }] }],
    roundTables: [{ ref, code: "RT", kind: "PLENARY", title, seats: "ALL", agenda }],
  };
}

function requireCountries({ countryCodes }: StartRoundTableInput): string[] {
  if (countryCodes == null) return [];
  requireLength("countryCodes", countryCodes, MOST.delegations);
  const codes = countryCodes.map((code, index) => requireCountry(`countryCodes.${index}`, code));
  requireDistinct("countryCodes", codes, "Name each country only once.");
  return codes;
}

/** The generic rules, but the plenary can vote on a text that is not translated. */
function rulesFor(method: DecisionMethod): RuleSet {
  const { bodies } = GENERIC_RULE_SET;
  const usual = method === DecisionMethod.CONSENSUS && ({ mode: "CONSENSUS", majority: "CONSENSUS" } as const);
  return {
    ...GENERIC_RULE_SET,
    code: ROUND_TABLE_RULES_CODE,
    title: "Rotunda's rules for one round table",
    citation: "Rotunda's own default; not the official rules of any organisation.",
    bodies: { ...bodies, PLENARY: { ...bodies.PLENARY, languageGate: false, ...usual } },
  };
}
