import { z } from "zod";
import { differingFigures } from "../../../../common/figures/figures.js";
import { differingUnits } from "../../../../common/figures/units-of-time.js";
import { EngineFailure, type EngineResult } from "./engine-failure.rules.js";
import { parseJson } from "./request-fields.rules.js";
import { type TranslationRequest, usableTranslation } from "./usable-answer.rules.js";

/** Finds the translation in the body of a response with the status 200. */
export function readCompletion(request: TranslationRequest, body: string): EngineResult {
  const completion = Completion.safeParse(parseJson(body)).data;
  if (!completion) return { failure: EngineFailure.WRONG_ADDRESS };
  const [choice] = completion.choices;
  const answer = { content: choice?.message.content ?? "", finishReason: choice?.finish_reason ?? null };
  const text = usableTranslation(request, answer);
  const thinking = hasThoughts(completion, request) ? ({ hasThoughts: true } as const) : {};
  if (text === null) return { failure: EngineFailure.UNUSABLE_ANSWER, ...thinking };
  return hasSameFigures(request, text) ? { text, ...thinking } : { failure: EngineFailure.OTHER_FIGURES, ...thinking };
}

/** Not standardised, so a field of another type must not spoil the answer. */
const Thoughts = z.string().catch("");

const Completion = z.object({
  choices: z.array(
    z.object({
      message: z.object({ content: z.string().nullish(), reasoning: Thoughts, reasoning_content: Thoughts }),
      finish_reason: z.string().nullish(),
    }),
  ),
  usage: z
    .object({ completion_tokens_details: z.object({ reasoning_tokens: z.number() }) })
    .nullable()
    .catch(null),
});

/** Engines return thoughts in a field of their own, leave them in the answer, or only count them. */
function hasThoughts({ choices, usage }: z.infer<typeof Completion>, { text }: TranslationRequest): boolean {
  const { content, reasoning = "", reasoning_content = "" } = choices[0]?.message ?? {};
  // A model whose thinking is off may still write an empty block.
  const isTagged = /<\/?think>/.test(content ?? "") && !/<\/?think>/.test(text);
  const inAnswer = isTagged ? content!.split("</think>")[0]!.replace("<think>", "") : "";
  const count = usage?.completion_tokens_details.reasoning_tokens ?? 0;
  return count > 0 || `${reasoning}${reasoning_content}${inAnswer}`.trim() !== "";
}

/** The desk asks a person about the same differences. A machine cannot be asked, so its answer is not used. */
function hasSameFigures({ text, from, to }: TranslationRequest, answer: string): boolean {
  return [differingFigures, differingUnits]
    .map((compare) => compare({ text, locale: from }, { text: answer, locale: to }))
    .every(({ onlyInOriginal, onlyInTranslation }) => onlyInOriginal.length + onlyInTranslation.length === 0);
}
