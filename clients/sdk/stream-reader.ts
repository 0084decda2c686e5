import { type ChannelSettings, type Closed, isEventStream, requestStream } from "./channel.js";

/** The server sends a comment every 3 seconds. A stream is dead after this much silence, in milliseconds. */
const SILENCE = 10_000;

/** A comment has no name. A request that is refused with status 400 or 413 has the one event `refused`. */
export interface StreamEvent {
  readonly name: string;
  readonly data: string;
}

/**
 * One request for server-sent events. Calls `onLost` if it fails, ends or falls silent before `close`.
 *
 * The client of graphql-sse would not do: it hides the heartbeats, and so cannot notice a silent stream.
 */
export class StreamReader {
  private readonly request = new AbortController();
  private readonly events: AsyncGenerator<StreamEvent, void>;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    settings: ChannelSettings,
    body: unknown,
    private readonly onLost: (event: Closed) => void,
  ) {
    this.events = this.receive(settings, body);
  }

  /** Returns the next event; nothing once the stream is closed or lost. Silence counts only while this waits. */
  async next(): Promise<StreamEvent | undefined> {
    this.expectMore();
    const next = await this.events.next().catch((error: unknown) => this.lose(String(error)));
    clearTimeout(this.timer);
    if (next?.value && !this.request.signal.aborted) return next.value;
    this.lose("The stream has ended.");
    return undefined;
  }

  close(): void {
    clearTimeout(this.timer);
    this.request.abort();
  }

  private async *receive(settings: ChannelSettings, body: unknown): AsyncGenerator<StreamEvent, void> {
    const response = await requestStream(settings, body, this.request.signal);
    const { status } = response;
    if (status === 400 || status === 413) yield { name: "refused", data: await response.text() };
    if (!isEventStream(response) || !response.body) return this.lose(`HTTP ${status}`, status === 401 ? 4401 : 1006);
    const reader = response.body.getReader();
    const decoder = new TextDecoder();
    let [rest, name, data] = ["", "", ""];
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      this.expectMore();
      const lines = (rest + decoder.decode(chunk.value, { stream: true })).split(/\r?\n/);
      rest = lines.pop() ?? "";
      for (const line of lines) {
        if (line.startsWith(":")) yield { name: "", data: "" };
        else if (line.startsWith("event:")) name = line.slice(6).trim();
        else if (line.startsWith("data:")) data += `${line.slice(5)}\n`;
        else if (line === "") {
          if (name) yield { name, data };
          name = data = "";
        }
      }
    }
  }

  private expectMore(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.lose("The stream is silent."), SILENCE);
  }

  private lose(reason: string, code = 1006): void {
    if (this.request.signal.aborted) return;
    this.close();
    this.onLost({ code, reason });
  }
}
