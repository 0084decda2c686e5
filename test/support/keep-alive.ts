import { once } from "node:events";
import { connect, type Socket } from "node:net";

/** An HTTP connection that the client never closes, and whose requests can be sent in parts. */
export class KeepAliveConnection {
  /** Resolves with all that the server has sent, when it has closed the connection. */
  readonly closed: Promise<string>;
  received = "";

  private constructor(readonly socket: Socket) {
    socket.setEncoding("latin1").on("data", (text: string) => (this.received += text));
    socket.on("error", () => undefined); // "close" follows
    this.closed = new Promise((resolve) => socket.once("close", () => resolve(this.received)));
  }

  static async open(port: number): Promise<KeepAliveConnection> {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect");
    return new KeepAliveConnection(socket);
  }

  /** Sends the head of a request, such as `GET /`, and resolves when the server has begun to respond. */
  async send(request: string, ...headers: string[]): Promise<void> {
    this.socket.write([`${request} HTTP/1.1`, "Host: localhost", ...headers, "\r\n"].join("\r\n"));
    await once(this.socket, "data");
  }

  /** Resolves when the server is waiting for the body. The returned function sends it. */
  async beginPost(path: string, body: object): Promise<() => void> {
    const text = JSON.stringify(body);
    const headers = ["Content-Type: application/json", `Content-Length: ${text.length}`, "Expect: 100-continue"];
    await this.send(`POST ${path}`, ...headers);
    this.received = "";
    return () => void this.socket.write(text);
  }
}

/** Returns whether a server on this machine accepts connections. */
export async function isListening(port: number): Promise<boolean> {
  const connection = await KeepAliveConnection.open(port).catch(() => null);
  connection?.socket.destroy();
  return connection !== null;
}
