import { EventEmitter } from "node:events";
import { describe, expect, it } from "@jest/globals";
import { Subscriber } from "../../src/event-log/subscriber.js";
import { SubscriberGroup } from "../../src/event-log/subscriber-group.js";
import { Socket } from "../../src/platform/http/socket.js";
import { SubscriptionSink } from "../../src/platform/http/subscription-sink.js";

const nothing = (): void => undefined;
const control = { complete: nothing, fail: nothing };
const grant: any = { topic: { topicId: "t", head: 0 }, after: 0, mark: 0, attributes: {} };
const host: any = {
  joinCohort: () => ({ position: 0, options: { topic: {} } }),
  applyMissedAccessChanges: nothing,
  leave: nothing,
};
const hub: any = {
  join: (one: any, selector: any, sink: any, own: any) => new Subscriber(one, selector, sink, own, host),
};
const group = { grants: [grant], watch: () => ({ left: nothing, stop: nothing }) };

describe("a socket that stays open", () => {
  it.each([
    ["a round table", (sink: any) => hub.join(grant, {}, sink, control)],
    ["a conference", (sink: any) => new SubscriberGroup(group, hub, {} as any, sink, control)],
  ])("keeps no subscription to %s after its end", (_title, subscribe) => {
    const ws: any = Object.assign(new EventEmitter(), { readyState: 1 });
    const socket = new Socket(ws, new EventEmitter() as any, "", nothing);
    const [ended, running] = ["1", "2"].map((id) => subscribe(new SubscriptionSink(socket, id)));
    ended.leave();
    // The socket can only tell the subscriptions that it still refers to.
    const told: string[] = [];
    ended.leave = () => told.push("ended");
    running.leave = () => told.push("running");
    socket.dispose();
    expect(told).toEqual(["running"]);
  });
});
