import { z } from "zod";

/** Fields that replace those of a request to the engine, or are added to it. Null removes a field. */
export type RequestFields = Readonly<Record<string, unknown>>;

/** Ollama reads the first, llama.cpp and vLLM the second. */
export const WITHOUT_THINKING: RequestFields = {
  reasoning_effort: "none",
  chat_template_kwargs: { enable_thinking: false },
};

const OBJECT = `must be a JSON object such as {"reasoning_effort":"none"}; in a shell, put it in single quotes`;

/** The variable TRANSLATION_REQUEST. No message quotes its value, which may contain a secret. */
export const RequestFieldsVariable = z
  .string()
  .transform(parseJson)
  .pipe(
    z.looseObject(
      {
        messages: z.never("cannot change messages, which hold the instructions and the text").optional(),
        model: z.never("cannot change model; set TRANSLATION_MODEL").optional(),
        stream: z.literal(false, "cannot turn stream on, because only whole answers are read").nullish(),
      },
      OBJECT,
    ),
  );

export function withFields(request: RequestFields, fields: RequestFields): RequestFields {
  return Object.fromEntries(Object.entries({ ...request, ...fields }).filter(([, value]) => value !== null));
}

/** Null if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
