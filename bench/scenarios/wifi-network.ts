/**
 * A TCP proxy for the Wi-Fi of a hall and a load balancer: one address, and each connection goes to the next node. It has a
 * process of its own, because Node accepts connections slowly while the devices keep it busy.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { PassThrough } from "node:stream";
import type { ChildMessage, CommandMessage } from "../messages.js";
import { childOptions } from "../settings.js";

const { ports } = childOptions<{ ports: readonly number[] }>();
/** What each connection has sent. It is read during an outage too, so that one that a device gives up never arrives. */
const devices = new Map<Socket, PassThrough>();
let isDown = false;
let forwarded = 0;

function accept(device: Socket): void {
  devices.set(device, device.pipe(new PassThrough()));
  device.on("error", () => undefined).on("close", () => devices.delete(device));
  if (!isDown) forward(device);
}

function forward(device: Socket): void {
  const port = ports[(forwarded += 1) % ports.length]!;
  const node = connect({ port, host: "127.0.0.1", noDelay: true }).on("error", () => device.destroy());
  devices.get(device)!.pipe(node).pipe(device);
}

const send = (message: ChildMessage): void => void process.send?.(message);
process.on("disconnect", () => process.exit(0));
// The devices lose their connections, and the nodes are not told. New ones wait, and then all reach the nodes at once.
process.on("message", ({ id, command }: CommandMessage<{ isDown: boolean }>) => {
  ({ isDown } = command);
  for (const device of devices.keys())
    if (isDown) device.destroy();
    else forward(device);
  send({ id, result: null });
});
const server = createServer({ noDelay: true }, accept);
await once(server.listen({ port: 0, host: "127.0.0.1", backlog: 4_096 }), "listening");
send({ ready: true, port: (server.address() as AddressInfo).port });
