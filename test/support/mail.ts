import type { Client } from "./client.js";
import { buildConference, type TestConference } from "./conference.js";
import { eventually } from "./eventually.js";
import { expectSuccess } from "./presentation.js";
import type { TestServer } from "./server.js";

const RECIPIENT =
  "participation { id displayName } address isAddressShared language status lastKind nextAttemptAt failure reply";

/** The secretariat of a new conference, which names people by their names, such as "Head of ZM". */
export class MailDesk {
  private constructor(
    readonly conference: TestConference,
    public secretariat: Client,
    private readonly ids: ReadonlyMap<string, string>,
  ) {}

  static async open(server: TestServer): Promise<MailDesk> {
    const conference = await buildConference(server);
    const people = await server.sql("SELECT display_name, id FROM participation WHERE conference_id = $1", [
      conference.id,
    ]);
    const ids = new Map<string, string>(people.map((row) => [row.display_name, row.id]));
    return new MailDesk(conference, await conference.as("secretariat"), ids);
  }

  idOf(name: string): string {
    return this.ids.get(name)!;
  }

  /** Gives the heads of these countries addresses that no other test uses, and returns them. */
  async addressHeads(...countries: string[]): Promise<string[]> {
    const addresses = countries.map((country) => `${country}.${this.conference.id}@example.org`.toLowerCase());
    for (const [index, country] of countries.entries())
      await expectSuccess(this.setContact(`Head of ${country}`, { address: addresses[index] }));
    return addresses;
  }

  setContact(name: string, contact: object, client = this.secretariat): Promise<any> {
    return client.mutate("setContact", { participationId: this.idOf(name), ...contact }, `recipient { ${RECIPIENT} }`);
  }

  invite(choice: object = { status: "NOT_INVITED" }, client = this.secretariat): Promise<any> {
    return client.mutate("sendInvitations", { conferenceId: this.conference.id, ...choice }, "queuedCount");
  }

  remind(client = this.secretariat): Promise<any> {
    return client.mutate("sendReminders", { conferenceId: this.conference.id }, "queuedCount");
  }

  /** Reads fields of the conference. */
  async read(fields: string, client = this.secretariat): Promise<any> {
    const { data, errors } = await client.send(`{ conference(id: "${this.conference.id}") { ${fields} } }`);
    if (errors) throw new Error(JSON.stringify(errors));
    return data.conference;
  }

  async recipients(filter = ""): Promise<any[]> {
    return (await this.read(`mailRecipients(first: 100 ${filter}) { nodes { ${RECIPIENT} } }`)).mailRecipients.nodes;
  }

  /** Waits until no mail of the conference is waiting, including those that the secretariat does not see. */
  async waitUntilSent(server: TestServer): Promise<void> {
    const waiting = `SELECT FROM mail m JOIN participation p ON p.id = m.participation_id
      WHERE p.conference_id = $1 AND m.state = 'PENDING'`;
    await eventually(
      async () => (await server.sql(waiting, [this.conference.id])).length === 0,
      20_000,
      "an empty queue",
    );
  }

  /** Waits until this many people have a status and, if given, a failure. Returns them. */
  async waitFor(count: number, status: string, failure?: string): Promise<any[]> {
    let found: any[] = [];
    const isReached = async (): Promise<boolean> => {
      found = (await this.recipients(`status: ${status}`)).filter((one) => !failure || one.failure === failure);
      return found.length === count;
    };
    await eventually(isReached, 20_000, `${count} people with ${status} ${failure ?? ""}`);
    return found;
  }
}

export function redeem(server: TestServer, token: string, idempotencyKey?: string): Promise<any> {
  const fields = "accessToken viewer { displayName } newAccessCodes { issuedBy isForMail }";
  return server.client().mutate("signIn", { accessCode: token, idempotencyKey }, fields);
}

export function requestLink(server: TestServer, token: string): Promise<any> {
  return server.client().mutate("requestMailLink", { token }, "isQueued");
}

/** Waits until the queue is paused, no mail is on its way and no probe is due. */
export async function waitForPause(server: TestServer): Promise<void> {
  const paused = `SELECT FROM mail_queue WHERE resumes_at > now()
    AND NOT EXISTS (SELECT FROM mail WHERE lease_id IS NOT NULL OR admits_untried AND last_attempt_at IS NULL)`;
  await eventually(async () => (await server.sql(paused)).length > 0, 20_000, "a pause");
}

/** Removes all mails, the pause and the lease. */
export async function resetQueue(server: TestServer): Promise<void> {
  await server.sql(`UPDATE mail_queue SET sender_id = NULL, leased_until = NULL, next_slot_at = NULL,
    pause_reason = NULL, paused_at = NULL, resumes_at = NULL; DELETE FROM mail`);
}
