import { randomBytes } from "node:crypto";
import { AddressLimit } from "../../platform/auth/address-limit.js";
import type { Keys } from "../../platform/auth/keys.js";
import { LOCKING_BATCHES } from "../../platform/database/connection-shares.js";
import type { Database } from "../../platform/database/database.js";
import { BatchQueue, type Outcome } from "../../platform/kernel/batch-queue.js";
import { outcomeOf, refuse } from "../../platform/kernel/refusal.js";
import { COUNTRY_CODES } from "../conference/countries/country-names.rules.js";
import { LENGTHS } from "../conference/structure.rules.js";
import { isSecret, requireSecret } from "../identity/starter-secrets.js";
import { refuseInput } from "../refusals.js";
import { requireLine } from "../structure/require-values.js";
import { findOwnRequest } from "./find-own-request.js";
import { JoiningRefused } from "./joining.errors.js";
import type { AskToJoinInput } from "./joining.inputs.js";
import { countryFor, delegationsByIdentity, findJoining, type JoiningState } from "./joining.loaders.js";
import { JOINING_LIMITS, longCodeOf, NO_COUNTRY, readJoiningCode, type Represented } from "./joining.rules.js";
import { JoiningInvitation, type OwnJoinRequest } from "./joining.types.js";
import { type NewRequest, refuseCountry, requireOpen, storeRequests } from "./store-requests.js";

interface SentRequest {
  readonly input: AskToJoinInput;
  readonly address: string;
}

type CheckedRequest = NewRequest & { readonly conferenceId: string; readonly secret: string };

/** What people can do who have only a joining code. Nothing here needs a sign-in, gives access or publishes an event. */
export class AskingService {
  private limits: Record<"guesses" | "requests", AddressLimit> | undefined;
  /** By address and code, which a whole hall has in common. */
  private readonly checking: BatchQueue<SentRequest, CheckedRequest>;
  /** By conference. */
  private readonly storing: BatchQueue<NewRequest, OwnJoinRequest>;

  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
  ) {
    this.checking = new BatchQueue((_key, requests) => this.checkRequests(requests), LOCKING_BATCHES);
    this.storing = new BatchQueue(
      (conferenceId, requests) => database.transaction((tx) => storeRequests(tx, conferenceId, requests)),
      LOCKING_BATCHES,
    );
  }

  async invitation(typed: string, address: string): Promise<JoiningInvitation> {
    const joining = (await this.findByCode(typed, address)) ?? refuse((await this.countGuesses(typed, address, 1))[0]!);
    requireOpen(joining);
    const delegations = (await delegationsByIdentity(this.database, [joining.conferenceId]))[0]!;
    const codes = COUNTRY_CODES.filter((code) => joining.allowsNewCountries || delegations.has(code));
    const { conferenceId, title, titleTranslations } = joining;
    const countries = codes.map((code) => countryFor(code, delegations.get(code)?.countryNames));
    const longCode = longCodeOf(joining);
    return Object.assign(new JoiningInvitation(), { conferenceId, title, titleTranslations, longCode, countries });
  }

  /** Stores a request, or replaces the one that waits with this secret. A request that was admitted stays as it is. */
  async ask(input: AskToJoinInput, address: string): Promise<{ secret: string; joinRequest: OwnJoinRequest }> {
    const request = await this.checking.run(`${address} ${input.code}`, { input, address });
    return { secret: request.secret, joinRequest: await this.storing.run(request.conferenceId, request) };
  }

  /** Returns null if the request was refused or has expired, or if the access that it gave has ended. */
  async ownRequest(secret: string): Promise<OwnJoinRequest | null> {
    return isSecret(secret) ? this.database.read((tx) => findOwnRequest(tx, this.hashOf(secret))) : null;
  }

  async isReplacedDevice(secret: string): Promise<boolean> {
    const rows: unknown[] = await this.database.read((tx) =>
      tx.query(
        `SELECT FROM access_code c JOIN sign_in_session s ON s.access_code_id = c.id
         WHERE c.code_hash = $1 AND s.end_reason = 'NEW_DEVICE' LIMIT 1`,
        [this.hashOf(secret)],
      ),
    );
    return isSecret(secret) && rows.length > 0;
  }

  /** Checks what needs no lock. All requests have the same address and code. Only the valid ones count for its limit. */
  private async checkRequests(requests: readonly SentRequest[]): Promise<Outcome<CheckedRequest>[]> {
    const { input: first, address } = requests[0]!;
    const joining = await this.findByCode(first.code, address);
    if (!joining) return (await this.countGuesses(first.code, address, requests.length)).map(refused);
    const outcomes = requests.map(({ input }) => outcomeOf(() => this.requireInput(input, joining)));
    const validCount = outcomes.filter((outcome) => "value" in outcome).length;
    const waits = await this.limitOf("requests").countEach(address, validCount);
    return outcomes.map((outcome) => {
      const wait = "value" in outcome ? waits.shift()! : 0;
      return wait > 0 ? refused(new JoiningRefused("TOO_FREQUENT", wait)) : outcome;
    });
  }

  private requireInput(input: AskToJoinInput, { code, conferenceId }: JoiningState): CheckedRequest {
    const secret = input.secret ?? randomBytes(32).toString("hex");
    requireSecret("secret", secret);
    const name = requireLine("name", input.name, LENGTHS.name);
    return { code, conferenceId, secret, secretHash: this.hashOf(secret), name, ...requireRepresented(input) };
  }

  /** An address that has guessed too often learns nothing about a short code, not even that it is right. */
  private async findByCode(typed: string, address: string): Promise<JoiningState | null> {
    const given = readJoiningCode(typed);
    const blockedFor = given?.linkKey ? 0 : await this.limitOf("guesses").waitOf(address);
    if (blockedFor > 0) refuse(new JoiningRefused("TOO_MANY_JOINING_CODES", blockedFor));
    const joining = given && (await this.database.read((tx) => findJoining(tx, given.code)));
    return joining && (given.linkKey ?? joining.linkKey) === joining.linkKey ? joining : null;
  }

  /** Counts attempts with an unknown code, and returns the error for each. */
  private async countGuesses(typed: string, address: string, times: number): Promise<JoiningRefused[]> {
    const isLimited = !readJoiningCode(typed)?.linkKey;
    return (await this.limitOf("guesses").countEach(address, times)).map((wait) =>
      isLimited && wait > 0
        ? new JoiningRefused("TOO_MANY_JOINING_CODES", wait)
        : new JoiningRefused("JOINING_CODE_UNKNOWN"),
    );
  }

  private limitOf(what: "guesses" | "requests"): AddressLimit {
    this.limits ??= {
      guesses: new AddressLimit(this.database, this.keys, "joining-guess", JOINING_LIMITS.guessesPerMinute),
      requests: new AddressLimit(this.database, this.keys, "joining-request", JOINING_LIMITS.requestsPerMinute),
    };
    return this.limits[what];
  }

  private hashOf(secret: string): Buffer {
    return this.keys.hash("access-code", secret);
  }
}

function requireRepresented(input: AskToJoinInput): Represented {
  const countryCode = input.countryCode.trim().toUpperCase();
  const organisation =
    input.organisation == null ? null : requireLine("organisation", input.organisation, LENGTHS.name);
  if (organisation && input.isTranslator)
    refuseInput("VALUES_CONFLICT", "organisation", "Send either organisation or isTranslator, not both.");
  if (organisation || input.isTranslator) {
    if (countryCode !== NO_COUNTRY)
      refuseInput("VALUES_CONFLICT", "countryCode", `With organisation or isTranslator, send ${NO_COUNTRY}.`);
  } else if (countryCode === NO_COUNTRY) refuseCountry();
  return { countryCode, organisation };
}

const refused = (error: JoiningRefused): Outcome<never> => outcomeOf(() => refuse(error));
