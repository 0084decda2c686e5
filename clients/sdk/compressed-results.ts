import type { Message, Sink } from "./types.js";

export type MessageSink = Pick<Sink, "error" | "complete"> & { next(message: Message): void };

interface Extensions {
  readonly live?: { readonly revision?: number; readonly gzip?: string };
}

export const canDecompress = (): boolean => typeof DecompressionStream === "function";

/**
 * Unpacks compressed results. That is asynchronous, so whatever arrives meanwhile waits and keeps its order. After `stop`,
 * nothing that waits reaches the sink.
 */
export function withDecompression(sink: MessageSink): MessageSink & { stop(): void } {
  let last: Promise<void> | null = null;
  let isStopped = false;
  const inOrder = (step: (() => void) | Promise<() => void>): void => {
    if (!last && typeof step === "function") return step();
    const turn = Promise.all([step, last]);
    // Not part of the chain, so that an exception in the sink holds nothing up.
    void turn.then(([deliver]) => isStopped || deliver());
    const own: Promise<void> = turn.then(() => void (last === own && (last = null)));
    last = own;
  };
  const fail = (): void => sink.error({ code: "GAP", message: "A compressed result could not be read." });
  return {
    next(message) {
      const { gzip, revision } = (message.extensions as Extensions | undefined)?.live ?? {};
      if (gzip === undefined) return inOrder(() => sink.next(message));
      const extensions = { live: { cursor: String(revision), revision } };
      inOrder(
        decompress(gzip).then(
          (data) => () => sink.next({ data, extensions }),
          () => fail,
        ),
      );
    },
    error: (error) => inOrder(() => sink.error(error)),
    complete: () => inOrder(() => sink.complete()),
    stop: () => void (isStopped = true),
  };
}

async function decompress(base64: string): Promise<unknown> {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  return new Response(new Response(bytes).body!.pipeThrough(new DecompressionStream("gzip"))).json();
}
