import type { Locale } from "../../platform/graphql/locale.js";
import type { MailKind } from "./mail.enums.js";

type MailTexts = {
  readonly [Kind in MailKind]: {
    readonly subject: (title: string) => string;
    readonly body: (title: string) => string;
  };
} & {
  /** The locale in which dates are written. */
  readonly tag: string;
  readonly comma: string;
  readonly greeting: (name: string) => string;
  readonly open: string;
  /** Names the value of `LINK_DAYS`. */
  readonly validity: string;
  readonly personal: string;
};

/** The texts are also used as HTML, so they contain neither `<` nor `&`. */
export const MAIL_TEXTS: Readonly<Record<Locale, MailTexts>> = {
  AR: {
    tag: "ar-u-nu-latn",
    comma: "، ",
    greeting: (name) => `تحية طيبة، ${name}،`,
    INVITATION: {
      subject: (title) => `دعوة: ${title}`,
      body: (title) => `تدعوكم الأمانة إلى المشاركة في «${title}».`,
    },
    REMINDER: {
      subject: (title) => `تذكير: ${title}`,
      body: (title) =>
        `ترجو أمانة «${title}» الاطلاع على ما قد يكون في انتظاركم. يصل هذا التذكير إلى جميع المدعوين، بمن فيهم من أنجزوا كل شيء.`,
    },
    NEW_LINK: {
      subject: (title) => `رابطكم الجديد: ${title}`,
      body: (title) => `طلبتم رابطًا جديدًا للدخول إلى «${title}». إن لم تطلبوه فتجاهلوا هذه الرسالة.`,
    },
    open: "لتسجيل الدخول، افتحوا هذا الرابط واضغطوا الزر في الصفحة:",
    validity: "يعمل الرابط مرة واحدة خلال 7 أيام. احتفظوا بهذه الرسالة: يمكنكم لاحقًا طلب رابط جديد من الصفحة نفسها.",
    personal: "لا تعيدوا توجيه هذه الرسالة، فمن يملك الرابط يستطيع التصرف باسمكم.",
  },
  EN: {
    tag: "en-GB",
    comma: ", ",
    greeting: (name) => `Dear ${name},`,
    INVITATION: {
      subject: (title) => `Invitation: ${title}`,
      body: (title) => `The secretariat invites you to take part in “${title}”.`,
    },
    REMINDER: {
      subject: (title) => `Reminder: ${title}`,
      body: (title) =>
        `The secretariat of “${title}” asks you to check whether something is waiting for you. Everybody who is invited gets this reminder, also those who have done everything.`,
    },
    NEW_LINK: {
      subject: (title) => `Your new link: ${title}`,
      body: (title) => `You have asked for a new link to “${title}”. If you have not, ignore this e-mail.`,
    },
    open: "To sign in, open this link and press the button on the page:",
    validity: "The link works once, within 7 days. Keep this e-mail: later, the same page sends you a new link.",
    personal: "Do not forward this e-mail. Whoever has the link can act in your name.",
  },
  FR: {
    tag: "fr",
    comma: ", ",
    greeting: (name) => `Bonjour ${name},`,
    INVITATION: {
      subject: (title) => `Invitation\u00a0: ${title}`,
      body: (title) => `Le secrétariat vous invite à participer à «\u00a0${title}\u00a0».`,
    },
    REMINDER: {
      subject: (title) => `Rappel\u00a0: ${title}`,
      body: (title) =>
        `Le secrétariat de «\u00a0${title}\u00a0» vous prie de vérifier si quelque chose vous attend. Toutes les personnes invitées reçoivent ce rappel, même celles qui ont déjà tout fait.`,
    },
    NEW_LINK: {
      subject: (title) => `Votre nouveau lien\u00a0: ${title}`,
      body: (title) =>
        `Vous avez demandé un nouveau lien pour «\u00a0${title}\u00a0». Si ce n’est pas le cas, ignorez ce courriel.`,
    },
    open: "Pour vous connecter, ouvrez ce lien et appuyez sur le bouton de la page\u00a0:",
    validity:
      "Le lien fonctionne une seule fois, dans un délai de 7 jours. Gardez ce courriel\u00a0: plus tard, la même page vous enverra un nouveau lien.",
    personal: "Ne transférez pas ce courriel. Quiconque détient le lien peut agir en votre nom.",
  },
  ES: {
    tag: "es",
    comma: ", ",
    greeting: (name) => `Hola, ${name}:`,
    INVITATION: {
      subject: (title) => `Invitación: ${title}`,
      body: (title) => `La secretaría le invita a participar en «${title}».`,
    },
    REMINDER: {
      subject: (title) => `Recordatorio: ${title}`,
      body: (title) =>
        `La secretaría de «${title}» le ruega que compruebe si tiene algo pendiente. Todas las personas invitadas reciben este recordatorio, también las que ya lo han hecho todo.`,
    },
    NEW_LINK: {
      subject: (title) => `Su nuevo enlace: ${title}`,
      body: (title) => `Ha pedido un nuevo enlace para «${title}». Si no ha sido usted, ignore este correo.`,
    },
    open: "Para iniciar sesión, abra este enlace y pulse el botón de la página:",
    validity:
      "El enlace funciona una sola vez, en un plazo de 7 días. Guarde este correo: más adelante, la misma página le enviará un nuevo enlace.",
    personal: "No reenvíe este correo. Quien tenga el enlace puede actuar en su nombre.",
  },
};
