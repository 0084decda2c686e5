import { randomBytes } from "node:crypto";
import { COUNTRY_CODES } from "../../src/domain/conference/countries/country-names.rules.js";
import type { Device } from "../device.js";
import { secondsOf } from "./cluster.js";
import type { Place } from "./page.js";
import type { Room, WithId } from "./room.js";
import { withRunningBallot } from "./running-ballot.js";
import type { Venue } from "./venue.js";

/**
 * Admits people of new countries, and undoes it. The rules do not allow this during a ballot. Here and for latecomers,
 * the round trips of the transaction are those of the longest one that the proxy sees meanwhile.
 */
export async function measureAdmissions(venue: Venue): Promise<void> {
  const { cluster } = venue;
  const desk = await Joining.open(venue, await venue.room("joinable"));
  await desk.admitAndUndo(async (step, send) => {
    const seconds = await cluster.profiled(step, () => secondsOf(send));
    const { all, ofLongestTransaction } = await cluster.takeRoundTrips();
    venue.measurements.push({
      table: "Admissions of new countries: round trips",
      labels: { step },
      values: { seconds, inTransaction: ofLongestTransaction, ofWholeServer: all },
    });
  });
}

/** Admits the first people of listed countries during a ballot, and undoes it. */
export async function measureLatecomers(venue: Venue): Promise<void> {
  const { cluster } = venue;
  const room = await venue.room("awaiting");
  const desk = await Joining.open(venue, room);
  await withRunningBallot(venue, room, (ballot) =>
    desk.admitAndUndo(async (step, send) => {
      const round = await cluster.profiled(`${step} latecomers`, () => ballot.voteDuring(send));
      const inTransaction = (await cluster.takeRoundTrips()).ofLongestTransaction;
      venue.measurements.push({
        table: "Latecomers: round trips, and votes in the same room, in ms",
        labels: { step },
        values: { seconds: round.seconds, inTransaction, ...ballot.figuresOf([round]) },
      });
    }),
  );
}

/** A conference that people may ask to join. */
export class Joining {
  private constructor(
    private readonly venue: Venue,
    private readonly secretariat: Device,
    private readonly place: Place,
    private readonly code: string,
  ) {}

  static async open(venue: Venue, { place, seating }: Room): Promise<Joining> {
    const secretariat = venue.cluster.addDevice();
    await secretariat.signIn(`demo-${seating.ref}-secretariat`);
    const input = { conferenceId: place.conferenceId, allowsNewCountries: true };
    const { conference } = await secretariat.mutate<{ conference: { joining: { code: string } } }>(
      "JoiningOpen",
      input,
    );
    const variables = { code: conference.joining.code, locale: "EN" };
    const { longCode } = await venue.cluster.addDevice().send<{ longCode: string }>("JoinInvitation", variables);
    return new Joining(venue, secretariat, place, longCode);
  }

  /** All ask at once. */
  ask(): Promise<unknown>[] {
    return COUNTRY_CODES.slice(0, this.venue.plan.joining.people).map((countryCode, index) => {
      const phone = this.venue.cluster.addDevice();
      const input = {
        code: this.code,
        secret: randomBytes(32).toString("hex"),
        countryCode,
        name: `Delegate ${index}`,
      };
      return phone.send("JoinAsk", { input, locale: phone.locale });
    });
  }

  /** The count of round trips starts anew before each call of `measure`. */
  async admitAndUndo(measure: (step: string, send: () => Promise<unknown>) => Promise<void>): Promise<void> {
    const { venue, secretariat, place } = this;
    await Promise.all(this.ask());
    const input = { conferenceId: place.conferenceId, joinRequestIds: await this.waitingIds() };
    const steps = {
      admit: () => secretariat.mutate("JoiningAdmit", { ...input, checkInAt: place.roundTableId }),
      undo: () => secretariat.mutate("JoiningUndo", input),
    };
    for (const [verb, send] of Object.entries(steps)) {
      await venue.cluster.settle();
      await venue.cluster.takeRoundTrips();
      await measure(`${verb} ${input.joinRequestIds.length}`, () => venue.attempt(send()));
    }
  }

  async refuseAll(): Promise<void> {
    const input = { conferenceId: this.place.conferenceId, joinRequestIds: await this.waitingIds() };
    if (input.joinRequestIds.length > 0) await this.secretariat.mutate("JoiningRefuse", input);
  }

  private async waitingIds(): Promise<string[]> {
    const variables = { id: this.place.conferenceId, locale: this.secretariat.locale };
    const { joinRequests } = await this.secretariat.send<{ joinRequests: WithId[] }>("JoiningDesk", variables);
    return joinRequests.map(({ id }) => id);
  }
}
