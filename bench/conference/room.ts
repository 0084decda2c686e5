import { randomUUID } from "node:crypto";
import type { Device } from "../device.js";
import { LOCALES } from "../scenarios/sitting-room.js";
import type { Cluster } from "./cluster.js";
import { type Seating, SENTENCE, TEXT } from "./files.js";
import { Page, type Place, readWebApp } from "./page.js";

/** The ideas that a breakout has before the phones arrive. */
const FIRST_IDEAS = 12;

const OWN_ROUND_TABLE =
  "{ viewer { facilitatedRoundTables { id conference { id } seats { delegation { id country { code } } } agendaItems { id recommendations { id } } } } }";
const OWN_PARTICIPATION = "{ viewer { participations { id } } }";

export interface WithId {
  readonly id: string;
}

interface OwnRoundTable extends WithId {
  readonly conference: WithId;
  readonly seats: readonly { readonly delegation: WithId & { readonly country: { readonly code: string } } }[];
  readonly agendaItems: readonly (WithId & { readonly recommendations: readonly WithId[] })[];
}

/** An open round table with its chair, its hall screen and its phones. */
export class Room {
  /** In the order of their responses. */
  readonly ideaIds: string[] = [];
  private supportCount = 0;

  private constructor(
    readonly seating: Seating,
    readonly place: Place,
    readonly chair: Page,
    readonly hall: Page,
    readonly phones: readonly Page[],
  ) {}

  /** The phones have not arrived yet. */
  static async open(cluster: Cluster, seating: Seating): Promise<Room> {
    const [chair, hall] = [cluster.addDevice(), cluster.addDevice()];
    const phones = seating.people.map(() => cluster.addDevice());
    await chair.signIn(`demo-${seating.ref}-chair`);
    const { id: roundTableId, conference, agendaItems } = await ownRoundTable(chair);
    const { id: agendaItemId, recommendations } = agendaItems[0]!;
    await chair.mutate("FacilitatorOpenRoundTable", { roundTableId });
    await chair.mutate("FacilitatorTakeUpAgendaItem", { agendaItemId });
    const { breakout } = await chair.mutate<{ breakout: WithId }>("BoardOpenBreakout", { agendaItemId });
    const place = {
      conferenceId: conference.id,
      roundTableId,
      agendaItemId,
      textId: recommendations[0]!.id,
      breakoutId: breakout.id,
    };
    const app = readWebApp(cluster.options.build.root);
    const pages = phones.map((phone) => new Page(phone, "Delegate", place, app));
    return Room.furnish(cluster, seating, place, { chair, hall }, pages);
  }

  /** Gives a region of a split a text and a chair, whom the secretariat appoints. Its phones have moved there. */
  static async ofSplit(
    cluster: Cluster,
    seating: Seating,
    phones: readonly Page[],
    secretariat: Device,
  ): Promise<Room> {
    const [chair, hall] = [cluster.addDevice(), cluster.addDevice()];
    const { device, place } = phones[0]!;
    await chair.signIn(`demo-${seating.ref}-chair`);
    const { participations } = await chair.request<{ participations: WithId[] }>(OWN_PARTICIPATION, {});
    const input = { roundTableId: place.roundTableId, participationId: participations[0]!.id, role: "FACILITATOR" };
    await secretariat.mutate("SecretariatAppoint", input);
    const textId = await proposeText(device, place.agendaItemId);
    return Room.furnish(cluster, seating, { ...place, textId }, { chair, hall }, phones);
  }

  /** Posts the first ideas, and opens the pages of the chair and the hall. */
  private static async furnish(
    cluster: Cluster,
    seating: Seating,
    place: Place,
    { chair, hall }: Readonly<Record<"chair" | "hall", Device>>,
    phones: readonly Page[],
  ): Promise<Room> {
    const { id: roundTableId, seats } = await ownRoundTable(chair);
    const screen = await chair.send<{ accessCode: string }>("FacilitatorOpenHallScreen", { input: { roundTableId } });
    await hall.signIn(screen.accessCode);
    const app = readWebApp(cluster.options.build.root);
    const room = new Room(
      seating,
      place,
      new Page(chair, "Facilitator", place, app),
      new Page(hall, "Hall", place, app),
      phones,
    );
    const author = seats.find(({ delegation }) => delegation.country.code === seating.countries[0])!.delegation;
    for (let idea = 0; idea < FIRST_IDEAS; idea += 1)
      await room.postIdea(chair, LOCALES[idea % LOCALES.length], author.id);
    await Promise.all([room.chair.open(), room.hall.open()]);
    return room;
  }

  get pages(): Page[] {
    return [this.chair, this.hall, ...this.phones];
  }

  /** One phone of each delegation that has people. */
  get heads(): Device[] {
    return this.phones.slice(0, this.seating.countries.length).map(({ device }) => device);
  }

  /** After the last phone comes the first again. */
  phone(index: number): Device {
    return this.phones[index % this.phones.length]!.device;
  }

  async arrive(index: number): Promise<void> {
    const phone = this.phone(index);
    await phone.signIn(`demo-${this.seating.people[index]!.ref}`);
    await this.phones[index]!.open();
    await phone.mutate("DelegateCheckIn", { roundTableId: this.place.roundTableId });
  }

  /** Returns its id. A chair must name the delegation that had the idea. */
  async postIdea(device: Device, locale = device.locale, delegationId?: string): Promise<string> {
    const input = {
      breakoutId: this.place.breakoutId,
      kind: "CHALLENGE",
      body: `${SENTENCE} ${randomUUID()}`,
      locale,
      delegationId,
    };
    const { idea } = await device.mutate<{ idea: WithId }>("BreakoutPostIdea", input);
    this.ideaIds.push(idea.id);
    return idea.id;
  }

  /** Returns a pair that has not occurred before. The ideas take turns, so that an event belongs to one tap. */
  nextSupport(): { readonly phone: Device; readonly ideaId: string } {
    const heads = this.heads.slice(1); // the first delegation cannot support its own ideas
    const count = this.supportCount++;
    const idea = count % FIRST_IDEAS;
    return { phone: heads[(Math.floor(count / FIRST_IDEAS) + idea * 3) % heads.length]!, ideaId: this.ideaIds[idea]! };
  }

  /** Returns its id. */
  async postComment(device: Device): Promise<string> {
    const input = { recommendationId: this.place.textId, parentId: null, body: SENTENCE };
    return (await device.mutate<{ comment: WithId }>("CommentsPost", input)).comment.id;
  }

  /** Returns its id. */
  proposeText(): Promise<string> {
    return proposeText(this.phone(0), this.place.agendaItemId);
  }

  /** Returns its id when every page shows it. */
  async openBallot(recommendationId: string): Promise<string> {
    const input = { recommendationId, mode: "RECORDED" };
    const { ballot } = await this.chair.device.mutate<{ ballot: WithId }>("FacilitatorOpenBallot", input);
    await Promise.all([
      ...this.pages.map((page) => page.showBallot(ballot.id, recommendationId)),
      this.loadText(recommendationId),
    ]);
    return ballot.id;
  }

  /** Closes a ballot and declares the decision. The pages return to the breakout. */
  async decide(ballotId: string, recommendationId: string): Promise<void> {
    const [chair, hall] = [this.chair.device, this.hall.device];
    const loadBallot = (): Promise<unknown> => chair.send("FacilitatorBallot", { id: ballotId, locale: chair.locale });
    await chair.mutate("FacilitatorCloseBallot", { ballotId });
    await loadBallot();
    await Promise.all([loadBallot(), this.loadText(recommendationId)]);
    await chair.mutate("FacilitatorDeclareDecision", { ballotId });
    for (const page of this.pages) page.followTranslations();
    await Promise.all([
      hall.send("HallBallot", { id: ballotId, locale: hall.locale }),
      this.loadText(this.place.textId),
    ]);
  }

  private loadText(id: string): Promise<unknown> {
    return this.chair.device.send("FacilitatorText", { id, locale: this.chair.device.locale });
  }
}

async function ownRoundTable(chair: Device): Promise<OwnRoundTable> {
  return (await chair.request<{ facilitatedRoundTables: OwnRoundTable[] }>(OWN_ROUND_TABLE, {}))
    .facilitatedRoundTables[0]!;
}

async function proposeText(phone: Device, agendaItemId: string): Promise<string> {
  const input = { agendaItemId, title: "A text", locale: "EN", text: TEXT };
  return (await phone.mutate<{ recommendation: WithId }>("WritingProposeText", input)).recommendation.id;
}

/** Lets the phones of all rooms arrive, mixed and `atOnce` at a time. */
export async function fillRooms(rooms: readonly Room[], atOnce: number): Promise<void> {
  const waiting = rooms
    .flatMap((room) => room.phones.map((_, index) => ({ room, index, share: index / room.phones.length })))
    .sort((a, b) => a.share - b.share);
  const letIn = async (): Promise<void> => {
    for (let next = waiting.shift(); next; next = waiting.shift()) await next.room.arrive(next.index);
  };
  await Promise.all(Array.from({ length: atOnce }, letIn));
}
