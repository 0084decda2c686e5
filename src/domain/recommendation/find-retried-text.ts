import type { EntityManager } from "typeorm";
import type { Json } from "../../platform/kernel/json.js";
import { ClientMutation } from "../identity/client-mutation.entity.js";
import { findEarlierResult } from "../identity/idempotency.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { hashedContent, joinText, MAX_TEXT_LENGTH, type ParagraphContent } from "./paragraphs.rules.js";
import { isReadingOf } from "./reading/is-reading-of.rules.js";
import type { TextInput } from "./text-input.js";

/** A request that creates a text. */
export interface TextRequest {
  readonly mutation: string;
  readonly key: string | null;
  /** What is hashed beside the wording. */
  readonly values: Readonly<Record<string, Json>>;
  readonly input: TextInput;
}

/**
 * Returns the id of the text that the same request has created, however it was read then; otherwise null. Release 0.3.0
 * hashed only the paragraphs that its reader found. They are those of the first version, which is compared with the input.
 */
export async function findRetriedText(
  tx: EntityManager,
  viewer: Viewer,
  { mutation, key, values, input }: TextRequest,
  readFirstVersion: (id: string) => Promise<readonly ParagraphContent[] | undefined>,
): Promise<string | null> {
  const used = key === null ? null : await tx.findOneBy(ClientMutation, { accountId: viewer.accountId, key });
  if (used?.deed !== mutation) return null;
  const text = input.text ?? joinText(input.paragraphs?.map((one) => one.text) ?? []);
  // A character may have two code units.
  const first = used.sentHash || text.length > 2 * MAX_TEXT_LENGTH ? undefined : await readFirstVersion(used.resultId);
  const isSame =
    first &&
    isReadingOf(
      first.map((one) => one.text),
      text,
      input.corrections ?? [],
    );
  return findEarlierResult(
    tx,
    viewer,
    mutation,
    key,
    isSame ? { ...values, wording: first.map(hashedContent) } : values,
  );
}
