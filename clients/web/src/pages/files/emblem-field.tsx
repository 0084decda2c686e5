import { useState } from "react";
import { MastheadRemoveEmblemDocument } from "../../api/generated/files.js";
import { type Key, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { Confirmation } from "../../parts/forms/confirmation.js";

interface EmblemFieldProps {
  readonly conferenceId: string;
  readonly dataUrl: string | undefined;
  readonly reload: () => void;
}

/** A file is uploaded as soon as it is chosen, and replaces the earlier emblem. */
export function EmblemField({ conferenceId, dataUrl, reload }: EmblemFieldProps) {
  const { session } = useApp();
  const remove = useAction(MastheadRemoveEmblemDocument);
  const [problem, setProblem] = useState<Key | null>(null);
  const [isAsking, setAsking] = useState(false);
  const [isUploading, setUploading] = useState(false);
  const upload = async (field: HTMLInputElement): Promise<void> => {
    const body = field.files?.[0];
    if (!body) return;
    remove.reset();
    setProblem(null);
    setUploading(true);
    const request = { method: "PUT", body, signal: AbortSignal.timeout(120_000) };
    const response = await session.fetch(`/emblems/${conferenceId}`, request).catch(() => null);
    if (response?.ok) reload();
    else setProblem(await problemOf(response));
    setUploading(false);
    field.value = ""; // so that the same file can be chosen again after it was corrected
  };
  const removeEmblem = (): void => {
    setProblem(null);
    void remove.run({ input: { conferenceId } }).then(() => setAsking(false));
  };
  return (
    <>
      <label>
        {t(dataUrl ? "emblem.replace" : "emblem.choose")}
        <input type="file" accept="image/png,image/jpeg" onChange={({ target }) => void upload(target)} />
      </label>
      <p className="small quiet" role="status">
        {t(isUploading ? "emblem.uploading" : "emblem.hint")}
      </p>
      <Problem message={problem ? t(problem) : remove.problem} />
      {dataUrl && (
        <p className="row-of-buttons">
          <img src={dataUrl} alt={t("emblem.present")} />
          <button type="button" className="button" onClick={() => setAsking(true)}>
            {t("emblem.remove")} …
          </button>
        </p>
      )}
      {dataUrl && isAsking && (
        <Confirmation
          label={t("emblem.remove")}
          action={remove}
          onCancel={() => setAsking(false)}
          onConfirm={removeEmblem}
        >
          {t("emblem.removeWords")}
        </Confirmation>
      )}
    </>
  );
}

const PROBLEMS: Readonly<Record<string, Key>> = {
  EMBLEM_TOO_LARGE: "emblem.tooLarge",
  EMBLEM_TOO_MANY_PIXELS: "emblem.tooManyPixels",
  EMBLEM_OUT_OF_MEMORY: "emblem.outOfMemory",
  EMBLEM_IS_SVG: "emblem.isSvg",
  EMBLEM_OTHER_FORMAT: "emblem.otherFormat",
  EMBLEM_DAMAGED: "emblem.damaged",
  EMBLEM_UNSUPPORTED: "emblem.unsupported",
};

async function problemOf(response: Response | null): Promise<Key> {
  const body = (await response?.json().catch(() => null)) as { errors?: { extensions?: { reason?: string } }[] } | null;
  // A proxy refuses a very large file by itself, without a reason.
  const otherwise = response?.status === 413 ? "emblem.tooLarge" : "emblem.failed";
  return PROBLEMS[body?.errors?.[0]?.extensions?.reason ?? ""] ?? otherwise;
}
