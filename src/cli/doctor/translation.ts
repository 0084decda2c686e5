import type { Config } from "../../config.js";
import { isLoopback } from "../../platform/http/network.js";
import type { EngineFailure, EngineResult } from "../../domain/translation-desk/engine/engine-failure.rules.js";
import type { EngineSettings } from "../../domain/translation-desk/engine/engine-settings.rules.js";
import { WITHOUT_THINKING } from "../../domain/translation-desk/engine/request-fields.rules.js";
import { translate } from "../../domain/translation-desk/engine/translate.js";
import type { TranslationRequest } from "../../domain/translation-desk/engine/usable-answer.rules.js";
import { Locale } from "../../platform/graphql/locale.js";
import { packageFile } from "../../platform/package-root.js";
import { type AsyncFindings, type Finding, ok, warning } from "./finding.js";

const SAMPLE = "The delegations will meet again in three months.";
const GUIDE = "docs/operating/machine-translation.md";

/** A failure is only a warning: the server starts and the conference goes on without the engine. */
export async function* checkTranslationEngine({ translationEngine: engine }: Config): AsyncFindings {
  if (engine === null) return;
  const { protocol, hostname } = new URL(engine.destination);
  if (protocol === "http:" && !isLoopback(hostname))
    yield warning(
      "TRANSLATION_URL",
      `The words of delegates travel unencrypted to ${engine.destination}. Use https, unless nobody else can read that network.`,
    );
  for (const to of [Locale.FR, Locale.ES, Locale.AR]) {
    const sample = { text: SAMPLE, from: Locale.EN, to };
    const start = performance.now();
    const result = await translate(engine, sample);
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    if (result.hasThoughts) return yield await thinkingWarning(engine, sample, result);
    if ("failure" in result) {
      const [subject, advice] = adviceFor(engine)[result.failure];
      return yield warning(subject, to === Locale.FR ? advice : `The sample into ${to} has failed. ${advice}`);
    }
    yield ok("TRANSLATION_URL", `In ${seconds} s, ${engine.destination} translated "${SAMPLE}" as "${result.text}"`);
  }
}

/** Tries the remedy before it recommends it. */
async function thinkingWarning(
  engine: EngineSettings,
  sample: TranslationRequest,
  first: EngineResult,
): Promise<Finding> {
  const problem =
    "text" in first
      ? "The model thinks before it answers. It has translated the sample, but longer thoughts can use up an answer."
      : "The model thinks before it answers, and has not translated the sample.";
  const requestFields = { ...engine.requestFields, ...WITHOUT_THINKING };
  const second = await translate({ ...engine, requestFields }, sample);
  const fields = JSON.stringify(WITHOUT_THINKING);
  const remedy =
    "text" in second && !second.hasThoughts
      ? `With these fields in TRANSLATION_REQUEST, it translates without thinking: ${fields}`
      : `The fields ${fields} did not help. Use another model, or allow longer answers: see ${packageFile(GUIDE)}.`;
  return warning("TRANSLATION_REQUEST", `${problem} ${remedy}`);
}

function adviceFor(engine: EngineSettings): Record<EngineFailure, [subject: string, message: string]> {
  const { destination, endpoint, model, authorization, timeoutMs } = engine;
  const ofUrl = (message: string): [string, string] => ["TRANSLATION_URL", message];
  return {
    UNREACHABLE: ofUrl(`No engine answers at ${destination}. Start it, and check the host and the port.`),
    TLS_FAILED: ofUrl(
      `TLS with ${destination} fails. Check that it speaks https. For a certificate of your own authority, set NODE_EXTRA_CA_CERTS.`,
    ),
    TIMEOUT: ofUrl(
      `The engine gave no answer in time (at most ${timeoutMs / 1000} s). Use a smaller model or a faster machine.`,
    ),
    BUSY: ofUrl("The engine is loading its model, or has too many requests. Try again in a minute."),
    QUOTA_USED_UP: ["TRANSLATION_KEY", "The account of this key has used up its quota. Raise it at the provider."],
    KEY_REFUSED: [
      "TRANSLATION_KEY",
      authorization
        ? "The engine refuses the key, or the password in TRANSLATION_URL. Set the one that it was started with."
        : "The engine refuses requests without a key. Set the one that it was started with.",
    ],
    UNKNOWN_MODEL: [
      "TRANSLATION_MODEL",
      `The engine ${model ? `has no model "${model}"` : "needs the name of a model"}. Set one that ${endpoint.replace(/chat\/completions$/, "models")} lists. Ollama gets one with \`ollama pull\`.`,
    ],
    WRONG_ADDRESS: ofUrl(
      `${endpoint} answers, but not with chat completions. Check the port and the path. Redirects are not followed.`,
    ),
    SERVER_ERROR: ofUrl("The engine reports an error of its own. Read its log; the model may not fit in its memory."),
    CANCELLED: ofUrl("The request was cancelled. Try again."),
    TOO_LONG: ofUrl(
      "The context of the engine is too small for one sentence. Give it 16384 tokens, which is enough for the longest text.",
    ),
    REQUEST_REFUSED: [
      "TRANSLATION_REQUEST",
      `The engine refuses the request. Read its log. Remove fields that it does not take, as in {"temperature":null}, and use a chat model that takes a system message. See ${packageFile(GUIDE)}.`,
    ],
    UNUSABLE_ANSWER: [
      "TRANSLATION_MODEL",
      "The answer is no usable translation. Use a multilingual model that follows instructions, and turn its thinking off with TRANSLATION_REQUEST.",
    ],
    OTHER_FIGURES: [
      "TRANSLATION_MODEL",
      "The answer has another number or unit of time than the sample. Use a better model.",
    ],
  };
}
