import "./demo-menu.css";
import type { Session } from "../../api/session.js";
import { language, t } from "../../messages/messages.js";
import { Menu } from "../../parts/menu.js";
import { navigate } from "wouter/use-browser-location";
import { ROLES, useEntrance } from "./use-entrance.js";

/** Lets a visitor of the demo change the role in the same meeting. */
export default function DemoMenu({ session }: { readonly session: Session }) {
  const { enter, state } = useEntrance(session);
  const leave = (): void => {
    session.clear();
    navigate(`/${language()}`);
  };
  return (
    <>
      <Menu label={t("demo.tag")}>
        {(["watch", ...ROLES] as const).map((role) => (
          <button type="button" key={role} onClick={() => enter(role)}>
            {t(`demo.role.${role}`)}
          </button>
        ))}
        <button type="button" onClick={leave}>
          {t("demo.startPage")}
        </button>
      </Menu>
      {state !== "idle" && (
        <p className="demo-progress" role="status">
          {t(state === "failed" ? "demo.failed" : "demo.beginning")}
        </p>
      )}
    </>
  );
}
