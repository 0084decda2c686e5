import { RequestError, type Session } from "../sdk/session.js";
import { type Api, ApiError, type Result } from "./api.js";
import { OPERATIONS } from "./operations.js";

/** A participant. Signs in at the first request, and again if the session has ended. */
export class Person {
  private signingIn: Promise<Session> | null = null;
  private keyCount = 0;

  constructor(
    private readonly api: Api,
    /** The person's ref in the conference file: `head-zm`, `facilitator-africa`, `secretariat`. */
    readonly ref: string,
    private readonly accessCode: string,
  ) {}

  /** Sends the operation with this name and returns its data. Throws `ApiError`. */
  async query<T>(name: string, variables: object = {}): Promise<T> {
    for (let isFirst = true; ; isFirst = false) {
      this.api.check();
      try {
        return await (await this.session()).request<T>(OPERATIONS[name]!, variables);
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        if (!isFirst || error.code !== "UNAUTHENTICATED") throw new ApiError(`${name}: ${error.message}`);
        this.signingIn = null;
      }
    }
  }

  /** Sends a mutation and returns its result. Domain errors do not throw. */
  async mutate<T>(name: string, input: object): Promise<Result<T>> {
    const [result] = Object.values(await this.query<Record<string, Result<T>>>(name, { input }));
    return result!;
  }

  /** Returns a new idempotency key. */
  idempotencyKey(): string {
    this.keyCount += 1;
    return `rehearsal-${this.keyCount}`;
  }

  session(): Promise<Session> {
    return (this.signingIn ??= this.api.signIn(this.accessCode).catch((error: Error) => {
      this.signingIn = null;
      throw new ApiError(`${this.ref} cannot sign in: ${error.message}`);
    }));
  }
}
