import { create, element } from "./elements.js";
import { wireExamples } from "./example-menu.js";
import { asSnippet } from "./snippet.js";

/** Connects the bar above GraphiQL: roles, sign-in, token, examples, copying, the state of the WebSocket and the notice line. */
export function createBar({ examples, roles, token, signIn, signOut, open, takeRole, activeTab }) {
  const notice = (text, tone) => {
    element("notice").textContent = text;
    element("notice").dataset.tone = tone;
    element("notice").hidden = false;
  };
  wireToken(token, () => {
    signOut();
    notice("Signed out. Live subscriptions were stopped.", "good");
  });
  wireSignIn(signIn);
  wireMenu(element("roles"));
  const addRole = (role) => element("role-list").append(roleButton(role, takeRole));
  roles.forEach(addRole);
  wireMenu(element("examples"));
  wireExamples(examples, open);
  element("copy").addEventListener("click", async () => {
    if (!(await copy(asSnippet(activeTab())))) return notice("The browser did not allow copying.", "warning");
    notice("Copied. The command takes the token from the environment variable ROTUNDA_TOKEN.", "good");
  });
  return {
    notice,
    addRole,
    ...wireRole(token),
    hasNotice: () => !element("notice").hidden,
    suggestCode: (text) => (element("code").placeholder = text),
    askForCode: () => element("code").focus(),
    clearWarning() {
      if (element("notice").dataset.tone === "warning") element("notice").hidden = true;
    },
    socket(state, detail) {
      element("socket").dataset.state = state;
      element("socket").textContent = `Socket: ${state}${detail ? ` (${detail})` : ""}`;
      element("socket").title = element("socket").textContent;
    },
  };
}

/** The menu says "Role" only while the role's own person is signed in. With any other token, it only names the tabs. */
function wireRole(token) {
  let current;
  const role = (title, { isSignedIn }) => {
    current = title;
    element("roles").querySelector("summary").textContent = `${isSignedIn ? "Role" : "Tabs"}: ${title}`;
  };
  const person = (name = "") => {
    element("person").textContent = element("person").title = name && `You are ${name}`;
  };
  token.onChange((_value, { isRenewal }) => {
    if (isRenewal) return;
    if (current) role(current, { isSignedIn: false });
    person();
  });
  return { role, person };
}

function wireToken(token, signOut) {
  const field = element("token");
  field.value = token.get();
  field.addEventListener("input", () => token.set(field.value));
  field.addEventListener("change", () => (field.value = token.get()));
  token.onChange((value) => {
    if (document.activeElement !== field) field.value = value;
  });
  element("clear-token").addEventListener("click", () => {
    field.value = "";
    signOut();
  });
  element("show-token").addEventListener("click", ({ currentTarget: button }) => {
    const shown = field.type === "text";
    field.type = shown ? "password" : "text";
    button.textContent = shown ? "Show" : "Hide";
    button.setAttribute("aria-label", `${button.textContent} token`);
  });
}

function wireSignIn(signIn) {
  const code = element("code");
  const submit = async () => {
    const accessCode = code.value.trim();
    if (!accessCode) return code.focus();
    element("sign-in").disabled = true;
    await signIn(accessCode);
    element("sign-in").disabled = false;
    code.value = "";
  };
  element("sign-in").addEventListener("click", submit);
  code.addEventListener("keydown", (event) => {
    if (event.key === "Enter") void submit();
  });
}

function wireMenu(menu) {
  menu.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    menu.open = false;
    menu.querySelector("summary").focus();
  });
  document.addEventListener("click", (event) => {
    if (!menu.contains(event.target)) menu.open = false;
  });
}

function roleButton(role, takeRole) {
  const onclick = () => {
    element("roles").open = false;
    void takeRole(role);
  };
  return create("button", { type: "button", onclick }, role.title, create("small", {}, role.about));
}

/** The clipboard API needs HTTPS or a loopback address. Elsewhere `execCommand` still works. Returns whether the text was copied. */
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copySelection(text);
  }
}

function copySelection(text) {
  const area = document.createElement("textarea");
  area.value = text;
  document.body.append(area);
  area.select();
  const isCopied = document.execCommand("copy");
  area.remove();
  return isCopied;
}
