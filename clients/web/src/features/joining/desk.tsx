import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";
import { LastChange, UndoProvider } from "../chair/undo.js";
import { CodePanel } from "./code-panel.js";
import { AdmitButton, type JoiningProps, Waiting } from "./waiting.js";

/** Everything about joining in one place. `children` stand below the code. */
export function JoiningDesk({ joining, children }: JoiningProps & { readonly children?: ReactNode }) {
  return (
    <UndoProvider>
      <div className="joining-desk">
        <div>
          <p role="status">
            <strong>{t("joining.waiting", { count: joining.requests.length })}</strong>
          </p>
          <Waiting joining={joining} />
          <p>
            <AdmitButton joining={joining} />
          </p>
          <LastChange />
        </div>
        <div>
          <CodePanel joining={joining} showsQr />
          {children}
        </div>
      </div>
    </UndoProvider>
  );
}
