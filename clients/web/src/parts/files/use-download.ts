import { useState } from "react";
import { t } from "../../messages/messages.js";
import { useApp } from "../app-context.js";
import { saveResponse } from "./save-response.js";

export interface Download {
  /** Without a `name`, the file has the one that the server gives it. */
  readonly run: (path: string, name?: string) => void;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Saves files of the server. A link would not send the access token. `timeLimit` is in milliseconds. */
export function useDownload(timeLimit = 120_000): Download {
  const { session } = useApp();
  const [running, setRunning] = useState<readonly string[]>([]);
  const [hasFailed, setFailed] = useState(false);
  const download = async (path: string, name?: string): Promise<void> => {
    if (running.includes(path)) return;
    setRunning((paths) => [...paths, path]);
    setFailed(false);
    try {
      await saveResponse(await session.fetch(path, { signal: AbortSignal.timeout(timeLimit) }), name);
    } catch {
      setFailed(true);
    }
    setRunning((paths) => paths.filter((other) => other !== path));
  };
  return {
    run: (path, name) => void download(path, name),
    isBusy: running.length > 0,
    problem: hasFailed ? t("files.failed") : null,
  };
}
