/** All that a phone gets without encryption from a meeting with a self-signed certificate. */
import { createHash } from "node:crypto";
import type { ServerResponse } from "node:http";

/** The words in bold are those on the buttons of the browsers. */
const TEXTS = {
  en: {
    title: "Your browser will warn you once",
    reason:
      "This meeting is encrypted. It runs on a laptop in the room, which your browser does not know. So it will say that the connection is not private. Then tap:",
    safari: "<b>Show Details</b>, then <b>visit this website</b>",
    chrome: "<b>Advanced</b>, then <b>Proceed to …</b>",
    next: "Continue",
    stuck: "If it offers no way on, or warns again today, tell the chair.",
  },
  fr: {
    title: "Votre navigateur vous avertira une fois",
    reason:
      "Cette réunion est chiffrée. Elle fonctionne sur un ordinateur de la salle, que votre navigateur ne connaît pas. Il dira donc que la connexion n’est pas privée. Touchez alors :",
    safari: "<b>Afficher les détails</b>, puis <b>consulter ce site web</b>",
    chrome: "<b>Paramètres avancés</b>, puis <b>Continuer vers le site</b>",
    next: "Continuer",
    stuck: "S’il ne permet pas de continuer, ou s’il avertit de nouveau aujourd’hui, prévenez la présidence.",
  },
  es: {
    title: "Su navegador le avisará una vez",
    reason:
      "Esta reunión está cifrada. Funciona en un ordenador de la sala que su navegador no conoce. Por eso dirá que la conexión no es privada. Toque entonces:",
    safari: "<b>Mostrar detalles</b> y luego <b>visitar este sitio web</b>",
    chrome: "<b>Avanzado</b> u <b>Opciones avanzadas</b>, y luego <b>Acceder a …</b> o <b>Continuar a …</b>",
    next: "Continuar",
    stuck: "Si no le deja seguir, o si vuelve a avisar hoy, dígaselo a la presidencia.",
  },
  ar: {
    title: "سيحذّرك متصفحك مرة واحدة",
    reason:
      "هذا الاجتماع مشفّر. وهو يعمل على حاسوب في القاعة لا يعرفه متصفحك، ولذلك سيقول إن الاتصال ليس خاصًا. انقر عندئذ على:",
    safari: "<b>إظهار التفاصيل</b> ثم <b>زيارة موقع الويب هذا</b>",
    chrome: "<b>الإعدادات المتقدّمة</b> ثم <b>متابعة إلى …</b>",
    next: "متابعة",
    stuck: "إذا لم يسمح لك بالمتابعة، أو حذّرك مرة أخرى اليوم، فأبلغ الرئاسة.",
  },
};

const STYLE = `
:root { color-scheme: light dark; font: 1.125rem/1.45 system-ui, sans-serif }
main { max-width: 30rem; margin: auto; padding: 0 0.5rem }
section + section { margin-top: 2rem; border-top: 1px solid gray }
h1 { font-size: 1.4rem; line-height: 1.25 }
dt { font-size: 0.85rem }
dd { margin: 0 0 0.6rem }
a { display: block; padding: 0.8rem; border-radius: 0.5rem; background: #1d4f91; color: white; font-weight: bold; text-align: center; text-decoration: none }`;

/** The links keep the fragment, which has the code. The reader's language comes first. */
const SCRIPT = `
function link() {
  const { hostname, port, pathname, search, hash } = location;
  for (const a of document.links) a.href = "https://" + hostname + ":" + (port || 80) + pathname + search + hash;
}
link();
addEventListener("hashchange", link);
for (const language of [...navigator.languages].reverse()) {
  const section = document.getElementById(language.split("-")[0]);
  if (section) section.parentNode.prepend(section);
}`;

const SECTIONS = Object.entries(TEXTS).map(
  ([language, { title, reason, safari, chrome, next, stuck }]) => `
<section id="${language}" lang="${language}" dir="${language === "ar" ? "rtl" : "ltr"}">
<h1>${title}</h1>
<p>${reason}</p>
<dl><dt>iPhone, Safari</dt><dd>${safari}</dd><dt>Android, Chrome</dt><dd>${chrome}</dd></dl>
<a href="">${next}</a>
<p><small>${stuck}</small></p>
</section>`,
);

const PAGE = `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>Rotunda</title><link rel="icon" href="data:,"><style>${STYLE}</style>
<main>${SECTIONS.join("")}</main>
<script>${SCRIPT}</script></html>`;

const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

const HEADERS = {
  "content-type": "text/html; charset=utf-8",
  "cache-control": "no-store",
  "content-security-policy": `default-src 'none'; script-src ${hashOf(SCRIPT)}; style-src ${hashOf(STYLE)}; img-src data:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'`,
  "referrer-policy": "no-referrer",
};

export function sendWarningPage(response: ServerResponse): void {
  response.writeHead(200, HEADERS).end(PAGE);
}
