const KEY = "rotunda:token";
const listeners = new Set();

/**
 * The access token of the page. Each request and each new WebSocket reads the current value. It is stored only in sessionStorage, so it
 * is deleted with the browser tab and other tabs cannot read it.
 */
export const token = {
  get() {
    return sessionStorage.getItem(KEY) ?? "";
  },
  /** Removes a leading "Bearer" and line breaks, because people often copy the token from a header. `isRenewal`: the person is the same. */
  set(text, { isRenewal = false } = {}) {
    const value = text
      .trim()
      .replace(/^bearer\s+/i, "")
      .replace(/\s+/g, "");
    if (value === token.get()) return;
    if (value) sessionStorage.setItem(KEY, value);
    else sessionStorage.removeItem(KEY);
    for (const listener of listeners) listener(value, { isRenewal });
  },
  onChange(listener) {
    listeners.add(listener);
  },
  /** The value for the Authorization header and for `connection_init`. */
  authorization() {
    const value = token.get();
    return value ? `Bearer ${value}` : undefined;
  },
};

/**
 * Reads `#token=…`, `#code=…`, `#role=…` or `#example=…` and removes the fragment from the address bar and the browser history.
 * Browsers do not send the fragment to the server, so it never appears in logs or in the Referer header.
 */
export function readLink() {
  const found = {};
  for (const part of location.hash.slice(1).split("&")) {
    const [name, ...rest] = part.split("=");
    if (["token", "code", "role", "example"].includes(name)) found[name] = decode(rest.join("="));
  }
  if (Object.keys(found).length > 0) history.replaceState(history.state, "", location.pathname + location.search);
  return found;
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
