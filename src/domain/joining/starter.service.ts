import type { Transactions } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { findStarterCodes, removeStarterSecret, type StarterCode } from "../identity/starter-secrets.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import type { StartedMeeting } from "./joining.types.js";

const MOST_LISTED = 20;

/** What the device on which meetings were started can do with its secret. Its address never counts. */
export class StarterService {
  constructor(
    private readonly database: Database,
    private readonly transactions: Transactions,
    private readonly keys: Keys,
    private readonly isMeeting: boolean,
  ) {}

  async meetingsOf(secret: string): Promise<StartedMeeting[]> {
    const codes = (await this.codesOf(secret)).slice(0, MOST_LISTED);
    return this.database.read((tx): Promise<StartedMeeting[]> =>
      tx.query(
        `SELECT f.id AS "conferenceId", f.title, a.id AS "viewerId", a.display_name AS "chairName", n.may AS "mayStartAnother",
           (SELECT id FROM round_table WHERE conference_id = f.id AND kind = 'PLENARY') AS "roundTableId"
         FROM unnest($1::uuid[], $2::boolean[]) WITH ORDINALITY AS n(id, may, position)
         JOIN account a ON a.id = n.id JOIN conference f ON f.id = a.conference_id ORDER BY n.position`,
        [codes.map(({ accountId }) => accountId), codes.map((code) => this.isMeeting && code.administratorId !== null)],
      ),
    );
  }

  /** Returns the administrator in whose name the viewer starts a round table. It is good for nothing else. */
  async requireAdministrator(viewer: Viewer, secret: string | null | undefined): Promise<Viewer> {
    if (viewer.isAdmin) return viewer;
    const codes = this.isMeeting && secret ? await this.codesOf(secret) : [];
    const accountId = codes.find((code) => code.accountId === viewer.accountId)?.administratorId;
    return accountId
      ? { ...viewer, accountId, isAdmin: true }
      : refuseViewer("ADMINISTRATOR_ONLY", "Only an administrator of the server may start a round table.");
  }

  /** Whoever has the secret may end it, because anybody can be signed in on its device. */
  remove(viewer: Viewer, secret: string): Promise<number> {
    return this.transactions.run(
      viewer,
      async (tx) => (await removeStarterSecret(tx, this.keys, secret)) || refuse(new NotFound()),
    );
  }

  private codesOf(secret: string): Promise<StarterCode[]> {
    return this.database.read((tx) => findStarterCodes(tx, this.keys, secret));
  }
}
