import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { readFigures } from "../../common/figures/read-figures.js";

type Language = "AR" | "EN" | "FR" | "ES";
export type Program = "llama.cpp" | "vLLM" | "Ollama";

export interface EngineRequest {
  readonly text: string;
  readonly from: Language;
  readonly to: Language;
}

export interface Reply {
  readonly status: number;
  /** A string is sent as it is, anything else as JSON. */
  readonly body: unknown;
  readonly headers?: Record<string, string>;
}

interface ChatRequest {
  readonly model?: string;
  readonly reasoning_effort?: string;
  readonly chat_template_kwargs?: { enable_thinking?: boolean };
  readonly messages: readonly { role: string; content: string }[];
}

const MODEL = "test-model";
const LANGUAGES: Record<string, Language> = { Arabic: "AR", English: "EN", French: "FR", Spanish: "ES" };

/** A server on loopback with the answers and errors of the chat completions of llama.cpp, vLLM or Ollama. */
export class TranslationEngine {
  /** In the order of arrival, also those that got an error or no answer. */
  readonly requests: EngineRequest[] = [];
  /** The JSON of these requests. */
  readonly bodies: unknown[] = [];
  /** Their paths with the query. */
  readonly paths: string[] = [];
  /** The most requests that were open at the same time. */
  mostAtOnce = 0;
  /** "dead" cuts each connection, "busy" answers 503, and "babbling" repeats itself until its tokens run out. */
  state: "working" | "dead" | "busy" | "babbling" = "working";
  delayMs = 0;
  /** Unless the request turns that off, the model thinks: "briefly", or "endlessly" until its tokens run out. */
  thinks: "never" | "briefly" | "endlessly" = "never";
  /** The key that it demands. Ollama ignores keys. */
  key: string | null = null;
  /** A text with more characters exceeds the context. Ollama reports no error for it. */
  contextLength = Infinity;
  /** Replaces the reply to the requests for which it returns one. */
  replyWith: (request: EngineRequest) => Reply | undefined = () => undefined;

  private readonly dictionary = new Map<string, string>();
  private readonly server = createServer((request, response) => {
    this.serve(request, response).catch(() => response.destroy());
  });
  private open = 0;
  private held: (() => void)[] | null = null;
  private port = 0;

  private constructor(readonly program: Program) {}

  static async start(program: Program = "llama.cpp"): Promise<TranslationEngine> {
    const engine = new TranslationEngine(program);
    await once(engine.server.listen(0, "127.0.0.1"), "listening");
    engine.port = (engine.server.address() as AddressInfo).port;
    return engine;
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`;
  }

  /** The variables of a server that uses this engine. */
  get environment(): Record<string, string> {
    return { TRANSLATION_URL: this.url, TRANSLATION_MODEL: MODEL, ...(this.key && { TRANSLATION_KEY: this.key }) };
  }

  /** Sets the answers for a text. Other texts and languages get their `pseudoTranslation()`. */
  teach(text: string, translations: Partial<Record<Language, string>>): void {
    for (const [to, translation] of Object.entries(translations)) this.dictionary.set(`${to} ${text}`, translation);
  }

  /** Records further requests, but answers none until `release()`. */
  hold(): void {
    this.held ??= [];
  }

  release(): void {
    for (const resume of this.held ?? []) resume();
    this.held = null;
  }

  async close(): Promise<void> {
    this.release();
    const closed = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    await closed;
  }

  private async serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    if (incoming.method !== "POST" || incoming.url?.split("?")[0] !== "/v1/chat/completions")
      return send(response, ERRORS[this.program].path);
    this.mostAtOnce = Math.max(this.mostAtOnce, ++this.open);
    response.once("close", () => this.open--);
    const body = (await json(incoming)) as ChatRequest;
    const [, from, to] = /from (\w+) into (\w+)/.exec(body.messages[0]!.content)!;
    const request = { text: body.messages.at(-1)!.content, from: LANGUAGES[from!]!, to: LANGUAGES[to!]! };
    this.requests.push(request);
    this.bodies.push(body);
    this.paths.push(incoming.url);
    if (this.held) await new Promise<void>((resume) => this.held!.push(resume));
    if (this.delayMs > 0) await sleep(this.delayMs, undefined, { ref: false });
    if (this.state === "dead") return void response.destroy();
    send(response, this.replyWith(request) ?? this.errorFor(incoming, body, request) ?? this.answer(request, body));
  }

  private errorFor({ headers }: IncomingMessage, { model }: ChatRequest, { text }: EngineRequest): Reply | undefined {
    const errors = ERRORS[this.program];
    const problems = [
      this.key !== null && headers.authorization !== `Bearer ${this.key}` && errors.key,
      this.state === "busy" && errors.busy,
      model === undefined ? errors.noModel : model !== MODEL && errors.model?.(model),
      text.length > this.contextLength && errors.context,
    ];
    return problems.find((reply): reply is Reply => Boolean(reply));
  }

  private answer(request: EngineRequest, body: ChatRequest): Reply {
    if (this.state === "babbling") return completion("and so on ".repeat(200), "length");
    const text = this.dictionary.get(`${request.to} ${request.text}`) ?? pseudoTranslation(request);
    const isTurnedOff =
      this.program === "Ollama"
        ? body.reasoning_effort === "none"
        : body.chat_template_kwargs?.enable_thinking === false;
    if (this.thinks === "never" || isTurnedOff) return completion(text);
    const thoughts = { [this.program === "llama.cpp" ? "reasoning_content" : "reasoning"]: "Let me see." };
    return this.thinks === "briefly" ? completion(text, "stop", thoughts) : completion("", "length", thoughts);
  }
}

const ALPHABETS: Record<Language, string> = {
  AR: "ابتثجحخدذرزسشصضطظعغفقكلمنه",
  EN: "bcdefghijklmnopqrstuvwxyza",
  FR: "cdefghijklmnopqrstuvwxyzab",
  ES: "defghijklmnopqrstuvwxyzabc",
};

/**
 * Replaces each letter by another one in the script of the language, and number words by digits. Other figures, signs and
 * mentions stay.
 */
export function pseudoTranslation({
  text,
  from = "EN",
  to,
}: Omit<EngineRequest, "from"> & { from?: Language }): string {
  const replace = (letter: string): string => ALPHABETS[to][(letter.toLowerCase().codePointAt(0)! + 7) % 26]!;
  let result = text.trim();
  for (const { written, readings, certainty } of readFigures(result, from))
    if (certainty === "certain" && /[\p{L},.]/u.test(written))
      result = result.replace(new RegExp(`(?<!\\p{L})${written}(?!\\p{L})`, "u"), readings[0]!);
  return result.replaceAll(/@\S+|(\p{L})\p{M}*/gu, (whole, letter?: string) => (letter ? replace(letter) : whole));
}

export function completion(content: string | null, finishReason = "stop", fields: object = {}): Reply {
  const choices = [{ index: 0, message: { role: "assistant", content, ...fields }, finish_reason: finishReason }];
  const usage = { prompt_tokens: 90, completion_tokens: 20, total_tokens: 110 };
  return {
    status: 200,
    body: { id: "chatcmpl-1", object: "chat.completion", created: 0, model: MODEL, choices, usage },
  };
}

function send(response: ServerResponse, { status, body, headers }: Reply): void {
  const isText = typeof body === "string";
  response.writeHead(status, { "content-type": isText ? "text/plain" : "application/json", ...headers });
  response.end(isText ? body : JSON.stringify(body));
}

function failure(status: number, type: string, message: string, code: number | null = status): Reply {
  return { status, body: { error: { message, type, code } } };
}

/** What is missing here, the program accepts. */
interface Errors {
  readonly path: Reply;
  readonly busy: Reply;
  readonly key?: Reply;
  readonly noModel?: Reply;
  readonly model?: (name: string) => Reply;
  readonly context?: Reply;
}

const ERRORS: Record<Program, Errors> = {
  "llama.cpp": {
    path: failure(404, "not_found_error", "File Not Found"),
    busy: failure(503, "unavailable_error", "Loading model"),
    key: failure(401, "authentication_error", "Invalid API Key"),
    context: failure(400, "exceed_context_size_error", "the request exceeds the available context size"),
  },
  vLLM: {
    path: { status: 404, body: { detail: "Not Found" } },
    // vLLM itself lets requests wait. This is the answer of a proxy in front of it.
    busy: { status: 503, body: "Service Unavailable" },
    key: { status: 401, body: { error: "Unauthorized" } },
    model: (name) => failure(404, "NotFoundError", `The model \`${name}\` does not exist.`),
    context: failure(400, "BadRequestError", "This model's maximum context length is 4096 tokens."),
  },
  Ollama: {
    path: { status: 404, body: "404 page not found" },
    busy: failure(503, "api_error", "server busy, please try again.  maximum pending requests exceeded", null),
    noModel: failure(400, "invalid_request_error", "model is required", null),
    model: (name) => failure(404, "api_error", `model "${name}" not found, try pulling it first`, null),
  },
};
