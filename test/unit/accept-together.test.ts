import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { afterEach, expect, it, jest } from "@jest/globals";
import { acceptTogether } from "../../src/platform/http/accept-together.js";

const CLIENTS = 20;

afterEach(() => void jest.restoreAllMocks());

it("accepts all waiting connections before it answers the first", async () => {
  jest.spyOn(performance, "now").mockReturnValue(0); // a busy machine must not reach the longest wait
  let accepted = 0;
  const server = acceptTogether(createServer((_request, response) => response.end(String(accepted))));
  server.on("connection", () => (accepted += 1));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const responses = await Promise.all(
    Array.from({ length: CLIENTS }, () => text(connect(port, "127.0.0.1").end("GET / HTTP/1.0\r\n\r\n"))),
  );
  server.close();
  expect(responses.map((response) => Number(response.split("\r\n\r\n")[1]))).toEqual(Array(CLIENTS).fill(CLIENTS));
});
