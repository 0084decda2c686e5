import { randomBytes } from "node:crypto";
import type { EntityManager } from "typeorm";
import { AddressLimit } from "../../platform/auth/address-limit.js";
import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { COUNTRY_CODES } from "../conference/country-names.rules.js";
import { LENGTHS } from "../conference/structure.rules.js";
import { AccessCode } from "../identity/access-code.entity.js";
import { refuseInput, requireRoom } from "../refusals.js";
import { requireLine } from "../structure/require-values.js";
import { findOwnRequest } from "./find-own-request.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoiningRefused } from "./joining.errors.js";
import type { AskToJoinInput } from "./joining.inputs.js";
import { countryFor, delegationsByCountry, findJoining, type JoiningState } from "./joining.loaders.js";
import { isSecret, JOINING_LIMITS, longCodeOf, newNumber, readJoiningCode } from "./joining.rules.js";
import { JoiningInvitation, type OwnJoinRequest } from "./joining.types.js";
import { lockJoining } from "./lock-requests.js";

/** What people can do who have only a joining code. Nothing here needs a sign-in, gives access or publishes an event. */
export class AskingService {
  private limits: Record<"guesses" | "requests", AddressLimit> | undefined;

  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
  ) {}

  async invitation(typed: string, address: string): Promise<JoiningInvitation> {
    const joining = requireOpen(await this.requireCode(typed, address));
    const delegations = (await delegationsByCountry(this.database, [joining.conferenceId]))[0]!;
    const codes = COUNTRY_CODES.filter((code) => joining.allowsNewCountries || delegations.has(code));
    const { conferenceId, title, titleTranslations } = joining;
    const countries = codes.map((code) => countryFor(code, delegations));
    const longCode = longCodeOf(joining);
    return Object.assign(new JoiningInvitation(), { conferenceId, title, titleTranslations, longCode, countries });
  }

  /** Stores a request, or replaces the one that waits with this secret. A request that was admitted stays as it is. */
  async ask(input: AskToJoinInput, address: string): Promise<{ secret: string; joinRequest: OwnJoinRequest }> {
    const { code, conferenceId } = await this.requireCode(input.code, address);
    const secret = input.secret ?? randomBytes(32).toString("hex");
    if (!isSecret(secret)) refuseInput("VALUE_INVALID", "secret", "It must be 64 hexadecimal digits in lower case.");
    const name = requireLine("name", input.name, LENGTHS.name);
    const wait = await this.limitOf("requests").count(address);
    if (wait > 0) refuse(new JoiningRefused("TOO_FREQUENT", wait));
    const secretHash = this.hashOf(secret);
    return this.database.transaction(async (tx) => {
      await lockJoining(tx, conferenceId);
      const joining = (await findJoining(tx, code)) ?? refuse(new JoiningRefused("JOINING_CODE_UNKNOWN"));
      if (!(await tx.existsBy(AccessCode, { codeHash: secretHash })))
        await storeRequest(tx, joining, { secretHash, name, countryCode: input.countryCode.trim().toUpperCase() });
      const joinRequest = await findOwnRequest(tx, secretHash);
      if (joinRequest?.conferenceId === conferenceId) return { secret, joinRequest };
      return refuseInput("VALUE_INVALID", "secret", "This secret was used before. Make a new one.");
    });
  }

  /** Returns null if the request was refused or has expired, or if the access that it gave has ended. */
  async ownRequest(secret: string): Promise<OwnJoinRequest | null> {
    return isSecret(secret) ? this.database.read((tx) => findOwnRequest(tx, this.hashOf(secret))) : null;
  }

  /** An address that has guessed too often learns nothing about a short code, not even that it is right. */
  private async requireCode(typed: string, address: string): Promise<JoiningState> {
    const guesses = this.limitOf("guesses");
    const given = readJoiningCode(typed);
    const blockedFor = given?.linkKey ? 0 : await guesses.waitOf(address);
    if (blockedFor > 0) refuse(new JoiningRefused("TOO_MANY_JOINING_CODES", blockedFor));
    const joining = given && (await this.database.read((tx) => findJoining(tx, given.code)));
    if (joining && (given.linkKey ?? joining.linkKey) === joining.linkKey) return joining;
    await guesses.count(address);
    return refuse(new JoiningRefused("JOINING_CODE_UNKNOWN"));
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

function requireOpen(joining: JoiningState): JoiningState {
  return joining.isOpen ? joining : refuse(new JoiningRefused("JOINING_CLOSED"));
}

interface NewRequest extends Pick<JoinRequest, "secretHash" | "countryCode"> {
  readonly name: string;
}

/** A changed request gets a new id, so that the secretariat admits only what it has seen. It keeps its number. */
async function storeRequest(tx: EntityManager, joining: JoiningState, request: NewRequest): Promise<void> {
  const { conferenceId } = joining;
  const { secretHash, countryCode, name } = request;
  await tx.query("DELETE FROM join_request WHERE secret_hash = $1 AND expires_at <= now()", [secretHash]);
  const earlier = await tx.findOneBy(JoinRequest, { secretHash });
  if (earlier && earlier.conferenceId !== conferenceId) return;
  if (earlier?.countryCode === countryCode && earlier.name === name) return;
  // People who wait can still correct a slip after joining was closed.
  if (!earlier) requireOpen(joining);
  const isKnown = joining.allowsNewCountries
    ? COUNTRY_CODES.includes(countryCode)
    : (await findIn(tx, delegationsByCountry, conferenceId))!.has(countryCode);
  if (!isKnown) refuseInput("VALUE_UNKNOWN", "countryCode", "Choose one of the countries of joiningInvitation.");
  if (earlier) await tx.delete(JoinRequest, { id: earlier.id });
  await tx.insert(JoinRequest, {
    ...request,
    id: uuidv7(),
    conferenceId,
    number: earlier?.number ?? (await freeNumber(tx, conferenceId)),
    expiresAt: () => `now() + interval '${JOINING_LIMITS.requestHours} hours'`,
  });
}

async function freeNumber(tx: EntityManager, conferenceId: string): Promise<string> {
  const [{ numbers, count }]: [{ numbers: string[] | null; count: number }] = await tx.query(
    `SELECT array_agg(number) AS numbers, count(*) FILTER (WHERE expires_at > now())::int AS count
     FROM join_request WHERE conference_id = $1`,
    [conferenceId],
  );
  requireRoom("JOINING_FULL", count, JOINING_LIMITS.requests, "{quota} people wait or were just admitted.");
  return newNumber(new Set(numbers));
}
