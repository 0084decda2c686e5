import { expect } from "@jest/globals";
import type { Page } from "playwright-core";
import type { Client } from "../support/client.js";
import { expireTokens } from "../support/expire-tokens.js";
import { newSecret, startRoundTable } from "../support/joining.js";
import { bringBack, declare, proposeText, split } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { expectText, expectTexts } from "./environment.js";
import type { Network } from "./network.js";

export interface DelegateScreen {
  /** Opens the screen for a person. */
  open(accessCode: string, conferenceId: string): Promise<Page>;
  voteYes(page: Page): Promise<void>;
  /** What the page shows once the delegation has voted yes. */
  readonly recorded: string;
}

type Server = Parameters<typeof startRoundTable>[0] & { readonly databaseUrl: string };

/**
 * Takes Kenya's screen through a split, two votes, a cut after its token has expired, and a return while it is offline. The
 * screen has the title of its round table as `h1`. All tokens of the server expire on the way.
 */
export async function followSplitAndReturn(server: Server, network: Network, screen: DelegateScreen): Promise<void> {
  const meeting = await startRoundTable(server);
  const { conferenceId, roundTableId, agendaItemId } = meeting;
  let chair: Client = meeting.chair;
  const accessCode = newSecret();
  await meeting.admit([await meeting.ask("KE", "Amina", accessCode)], { checkInAt: roundTableId });
  await meeting.join("FR");
  await change(chair, "openRoundTable", { roundTableId });
  const page = await screen.open(accessCode, conferenceId);
  const expectRoom = async (id: string): Promise<void> =>
    expectTexts(page.locator("h1"), [(await read(chair, "roundTable", id, "title")).title]);
  async function cutAfterExpiry(): Promise<void> {
    await expireTokens(server.databaseUrl);
    expect((await chair.send("{ viewer { id } }")).status).toBe(401);
    chair = await server.signIn(meeting.accessCode);
    network.disconnect();
  }
  await expectRoom(roundTableId);

  const regions = await split(chair, agendaItemId);
  const kenya = (): Promise<Client> => server.signIn(accessCode);
  const { myRoundTable } = await read(await kenya(), "conference", conferenceId, "myRoundTable { id }");
  const africa = Object.values(regions).find((region) => region.roundTableId === myRoundTable.id)!;
  async function voteOn(question: string, whenOpen?: () => void): Promise<void> {
    const recommendationId = await proposeText(await kenya(), africa, question);
    const { ballot } = await change(chair, "openBallot", { recommendationId, question }, "ballot { id }");
    whenOpen?.();
    await expectText(page.locator("body"), question);
    await screen.voteYes(page);
    await expectText(page.locator("body"), screen.recorded);
    expect((await read(await kenya(), "ballot", ballot.id, "myVote { choice }")).myVote).toEqual({ choice: "FOR" });
    await declare(chair, ballot.id);
    await page.getByText(screen.recorded).waitFor({ state: "detached" });
  }

  await step("the screen moves to the region, and votes", async () => {
    await expectRoom(africa.roundTableId);
    await voteOn("Shall we check cars at ports?");
  });
  await step("it votes again after a cut with an expired token", async () => {
    await cutAfterExpiry();
    await voteOn("Shall we share our registers?", () => network.restore());
  });
  await step("it follows a return that it has missed", async () => {
    await cutAfterExpiry();
    await bringBack(chair, agendaItemId);
    await expectRoom(africa.roundTableId);
    network.restore();
    await expectRoom(roundTableId);
  });
}
