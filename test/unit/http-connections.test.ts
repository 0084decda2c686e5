import { EventEmitter } from "node:events";
import { expect, it } from "@jest/globals";
import { HttpConnections } from "../../src/platform/http/http-connections.js";

/** A server with room for six connections. */
function smallServer() {
  const server = new EventEmitter();
  const connections = new HttpConnections(server, 6);
  const closed = [];
  const connect = (name) => {
    const socket = Object.assign(new EventEmitter(), { remoteAddress: "192.0.2.1", destroy: () => closed.push(name) });
    server.emit("connection", socket);
    return socket;
  };
  const begin = (socket, account) => {
    const response = new EventEmitter();
    server.emit("request", { socket }, response);
    if (account) connections.assign(socket, account);
    return response;
  };
  const use = (name, account) => {
    const socket = connect(name);
    begin(socket, account).emit("finish");
    return socket;
  };
  return { closed, connect, begin, use };
}

it("closes the longest unused connection, and not a new one, if idle browsers fill the server", () => {
  const { closed, connect, begin, use } = smallServer();
  const [first] = ["a", "b", "c", "d", "e"].map((name) => use(name, name));
  begin(first, "a");
  connect("vote");
  connect("next vote");
  expect(closed).toEqual(["b"]);
});

it("keeps the idle connections of people if anonymous ones fill the server", () => {
  const { closed, use } = smallServer();
  for (const name of ["a", "b", "c"]) use(name, name);
  for (const name of ["1", "2", "3", "4", "5"]) use(name);
  expect(closed).toEqual(["1", "2"]);
});
