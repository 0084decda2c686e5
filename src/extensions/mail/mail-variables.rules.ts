import { type MailSettings, type OAuthSettings, readSender, type SmtpAddress } from "./mail-settings.rules.js";

const NEEDED_FOR_OAUTH = ["SMTP_OAUTH_TOKEN_URL", "SMTP_OAUTH_CLIENT_ID", "SMTP_OAUTH_CLIENT_SECRET"] as const;
const OAUTH = [...NEEDED_FOR_OAUTH, "SMTP_OAUTH_REFRESH_TOKEN", "SMTP_OAUTH_SCOPE"] as const;

type TextVariable = (typeof OAUTH)[number] | "SMTP_FROM" | "SMTP_REPLY_TO" | "PUBLIC_URL" | "OIDC_REDIRECT_URI";
/** Each of them is valid by itself. */
type MailVariables = Partial<Record<TextVariable, string | undefined>> & { SMTP_RATE?: number | undefined };

/** Null if a variable is missing. */
export function mailSettings(server: SmtpAddress, env: MailVariables): MailSettings | null {
  const webApp = env.PUBLIC_URL ?? env.OIDC_REDIRECT_URI;
  if (!env.SMTP_FROM || !webApp) return null;
  return {
    server,
    oauth: oauthSettings(env),
    sender: readSender(env.SMTP_FROM)!,
    replyTo: env.SMTP_REPLY_TO ? readSender(env.SMTP_REPLY_TO) : null,
    rate: env.SMTP_RATE ?? null,
    origin: new URL(webApp).origin,
  };
}

/** Reports the variables that are missing, or do not fit the others. */
export function checkMailVariables(
  { login }: SmtpAddress,
  env: MailVariables,
  report: (variable: string, message: string) => void,
): void {
  if (!env.SMTP_FROM) report("SMTP_FROM", "is needed for e-mail: the address from which it is sent");
  if (!env.PUBLIC_URL && !env.OIDC_REDIRECT_URI)
    report(
      "PUBLIC_URL",
      "is needed for the links in e-mails: the address of the web app, such as https://rotunda.example.org",
    );
  if (OAUTH.some((name) => env[name])) {
    for (const name of NEEDED_FOR_OAUTH) if (!env[name]) report(name, "is needed for e-mail with OAuth 2");
    if (login?.pass !== "")
      report("SMTP_URL", "must have a user and no password for OAuth 2, such as smtp://name%40example.org@host");
  } else if (login?.pass === "") report("SMTP_URL", "has a user, so it needs a password or SMTP_OAUTH_TOKEN_URL");
}

function oauthSettings(env: MailVariables): OAuthSettings | null {
  if (!NEEDED_FOR_OAUTH.every((name) => env[name])) return null;
  return {
    tokenUrl: env.SMTP_OAUTH_TOKEN_URL!,
    clientId: env.SMTP_OAUTH_CLIENT_ID!,
    clientSecret: env.SMTP_OAUTH_CLIENT_SECRET!,
    refreshToken: env.SMTP_OAUTH_REFRESH_TOKEN ?? null,
    scope: env.SMTP_OAUTH_SCOPE ?? null,
  };
}
