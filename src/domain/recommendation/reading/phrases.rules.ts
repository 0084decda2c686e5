import { plainSpaces } from "./spaces.rules.js";

// The words of all four languages apply to every text, because people paste texts in another language than that of their page.
// They are written as `fold()` returns them.
const ADVERBS = `also|therefore|hereby|further|again|deeply|gravely|strongly|fully|firmly|warmly|solemnly|urgently|seriously|profondement|gravement|vivement|
pleinement|profundamente|gravemente|plenamente|sumamente`;
const PREAMBULAR = `whereas|acknowledging|acting|affirming|alarmed|appreciating|aware|bearing|believing|cognizant|commending|concerned|
condemning|confident|conscious|considering|convinced|deploring|desiring|desirous|determined|disturbed|emphasi[sz]ing|expressing|guided|having|
highlighting|keeping|mindful|noting|observing|reaffirming|reali[sz]ing|recalling|recogni[sz]ing|referring|regretting|reiterating|seeking|
stressing|taking|underlining|underscoring|welcoming|calling|cognisant|encouraged|encouraging|endorsing|honou?ring|re-emphasi[sz]ing|
looking forward|urging|condamnant|craignant|encourageant|insistant|regrettant|rejetant|remerciant|se declarant|troublee?s?|
aguardando|alentando|compartiendo|condenando|conocedora?|encomiando|haciendo notar|instando|lamentando|pidiendo|و?تصميما|
accueillant|affirmant|agissant|alarmee?s?|attendu|ayant|conscient|consciente?s?|considerant|constatant|convaincue?s?|deplorant|desireu(?:x|ses?)|
estimant|exprimant|gardant|guidee?s?|notant|preoccupee?s?|prenant|rappelant|reaffirmant|reconnaissant|reiterant|resolue?s?|sachant|saluant|
se felicitant|soulignant|tenant|vu|
acogiendo|actuando|afirmando|alarmad[oa]s?|considerando|convencid[oa]s?|decidid[oa]s?|deplorando|deseos[oa]s?|destacando|expresando|guiad[oa]s?|
habiendo|observando|poniendo|preocupad[oa]s?|reafirmando|recalcando|reconociendo|recordando|reiterando|subrayando|teniendo|tomando|visto|
و?اذ|وقد|و?اقتناعا|و?ادراكا|و?ايمانا|و?رغبة|و?حرصا|و?استنادا|وبعد ان`;
const OPERATIVE = `(?:accept|acknowledge|adopt|affirm|agree|appeal|approve|authori[sz]e|call|commend|condemn|confirm|decide|declare|demand|deplore|
emphasi[sz]e|encourage|endorse|instruct|invite|note|reaffirm|recall|recogni[sz]e|recommend|regret|reiterate|request|resolve|underline|urge|
welcome)s?|takes? note|stresses|expresses|
(?:accueille|adopte|affirme|approuve|autorise|charge|condamne|constate|decide|demande|encourage|engage|exhorte|exprime|invite|prie|rappelle|
reaffirme|recommande|se felicite|souligne)(?:nt)?|prend|prennent|
(?:acoge|acuerda|adopta|afirma|alienta|aprueba|autoriza|condena|decide|destaca|exhorta|expresa|insta|invita|observa|pide|reafirma|recomienda|
reconoce|reitera|solicita|subraya|toma)n?|
و?[يت](?:حث|دعو|طلب|قرر|وصي|رحب|ؤكد|شجع|حيط|عتمد|وافق|هيب|ناشد|شدد|لاحظ|عرب|دين|كرر|سلم|كلف|شكر|صادق|فوض)(?:ون)?`;
// These open a paragraph only in capitals, as INTERPOL writes its verbs. "Tasks" and "Reports" are nouns too.
const PREAMBULAR_IN_CAPITALS = `[a-z]{3,}(?:ing|ant|[ae]ndo)|in view of|informed|persuaded|satisfied|anxious|grateful|inspired|
compte tenu|apres avoir|soucieu(?:x|ses?)|persuadee?s?|informee?s?|habida cuenta|tras|vist[oa]s?|persuadid[oa]s?|informad[oa]s?`;
const OPERATIVE_IN_CAPITALS = `(?:advise|amend|appoint|ask|believe|congratulate|consider|create|delegate|designate|direct|elect|empower|entrust|
exhort|extend|give|grant|mandate|propose|remind|repeal|suggest|support|task|thank)s?|establishes|ratifies|
(?:abroge|accepte|appelle|confie|confirme|considere|cree|declare|designe|donne|enterine|estime|felicite|mandate|nomme|note|propose|
remercie|salue)(?:nt)?|fait|reconnait|soutient|
(?:acepta|agradece|anima|apoya|confirma|considera|crea|declara|deroga|designa|encarga|encomienda|faculta|felicita|hace|nombra|
propone|ratifica|recuerda|refrenda|respalda|resuelve|ruega)n?`;
// These are known only on a line of their own, or before a colon.
const BEFORE_REASONS = `vist[oa]s|vista|vus|resultando|considerandos|considerants|in view of|compte tenu|habida cuenta|en vista|
gravely concerned|حيث|و?نظرا|و?بناء على|بعد الاطلاع`;
const ENACTING = `resolved|decided|agreed|(?:has|have) (?:adopted|agreed|decided|resolved)|enacts?|orders?|
arrete(?:nt)?|(?:a|ont) (?:adopte|decide|arrete)|(?:est|sont) convenue?s?(?: de)?|resout|resolvent|
dispone|decreta|han? (?:adoptado|acordado|decidido|convenido|resuelto)(?: en)?|قررت?|قرروا|اتفقت?|اتفقوا|اوصت|اوصى`;
const AS_FOLLOWS = `that|to|as follows|(?:on )?(?:this|the following)(?: [a-z]+)?|que|de|ce qui suit|(?:la|le) presente? [a-z]+|
lo siguiente|(?:la|el) (?:presente|siguiente) [a-z]+|ب?ما يلي|على ما يلي|الاتي`;
const BODIES = `board|congress|parties|ministers|junta|congreso|partes|ministros|congres|ministres|assembly|conference|meeting|committee|council|commission|heads|participants|delegates|round table|group|
assemblee|reunion|comite|conseil|chefs|delegues|table ronde|groupe|asamblea|conferencia|consejo|comision|jefes|participantes|
delegados|mesa redonda|grupo|جمعية|مؤتمر|اجتماع|لجنة|مجلس|رؤساء|مشارك|مائدة`;
const BEFORE_REFERENCE = `(?:sub-?)?paragraphs?|articles?|rules?|sections?|items?|goals?|annex|(?:sous-)?paragraphes?|alineas?|points?|annexe|
parrafos?|apartados?|incisos?|articulos?|anexo|[وبل]?ا?ل?(?:فقرة|فقرتين|فقرات|مادة|فرعية|بند)`;
const BEFORE_NAMES = `(?:re-?)?(?:elect|appoint)s?|(?:nominate|designate|thank|congratulate)s?|persons|candidates|chairs|rapporteurs|
(?:re)?eli(?:t|re|sent)|(?:nomme|designe|remercie|felicite)(?:r|nt)?|personnes|candidats|presidents|
(?:re)?el(?:igen?|egir)|(?:nombra|designa|agradece|felicita)[nr]?|personas|candidatos|(?:vice)?presidentes|relatores`;

const oneOf = (words: string): string => `(?:${words.replaceAll("\n", "")})`;
const opening = (words: string): RegExp =>
  new RegExp(`^(?:${oneOf(ADVERBS)} )?${oneOf(fold(words))}(?![\\p{L}-])`, "u");
const OPENS_PREAMBULAR = opening(PREAMBULAR);
const OPENS_OPERATIVE = opening(OPERATIVE);
const OPENS_PREAMBULAR_IN_CAPITALS = opening(PREAMBULAR_IN_CAPITALS);
const OPENS_OPERATIVE_IN_CAPITALS = opening(OPERATIVE_IN_CAPITALS);
const NAMES_BODY = new RegExp(`^(?:(?:the|we,?|l[ae]s?|el|los|ف?ان) |l['’]|ال).{0,60}${oneOf(fold(BODIES))}`, "u");
const VERB = `${oneOf(fold(OPERATIVE))}|${oneOf(OPERATIVE_IN_CAPITALS)}|${oneOf(fold(ENACTING))}`;
const OPENS_REASONS = opening(`${PREAMBULAR}|${BEFORE_REASONS}`);
const OPENS_DECISIONS = new RegExp(`^(?:${oneOf(ADVERBS)} )?(?:${VERB})(?![\\p{L}-])`, "u");
const ENDS_WITH_VERB = new RegExp(`(?<![\\p{L}-])(?:${VERB})(?:,? ${oneOf(fold(AS_FOLLOWS))})?\\s?:?$`, "u");
const ANNOUNCES_REFERENCE = new RegExp(`(?<!\\p{L})${oneOf(BEFORE_REFERENCE)}$`, "u");
const ANNOUNCES_NAMES = new RegExp(`(?<!\\p{L})${oneOf(BEFORE_NAMES)}(?!\\p{L})`, "u");

const FOOTNOTE_MARK = String.raw`\s?(?:\[[\p{Nd}a-z]{1,4}\]|\(\p{Nd}{1,3}\)|[¹²³⁰⁴-⁹⁽⁾*†‡ᵃ-ᵛᶜᶠᶻʰ-ʸˡ-ˣⁱⁿ]{1,5})|\s\p{Nd}{1,3}\/`;
const AFTER_SIGN = String.raw`(?:\p{Nd}{1,2}\/?)?(?:\s?["”’»)\]]|${FOOTNOTE_MARK}){0,4}(?:\s(?:and|or|et|ou|y|o|و|أو))?`;
const ENDING = new RegExp(String.raw`([,،;؛:!?؟]|\.(?!(?<=\p{Nd}\.)\p{Nd}))${AFTER_SIGN}$`, "u");
const SIGNS: Readonly<Record<string, Ending>> = { ",": ",", "،": ",", ";": ";", "؛": ";", ":": ":" };
const MAX_LEAD_LENGTH = 80;
const MAX_TITLE_LENGTH = 150;
const MAX_LONG_TITLE_LENGTH = 400;

export type Ending = "," | ";" | ":" | ".";

/** Returns the sign with which a text ends, before any footnote marks, quotation marks and "and"; null if there is none. */
export function endingOf(text: string): Ending | null {
  const sign = ENDING.exec(plainSpaces(text.slice(-40)))?.[1];
  return sign === undefined ? null : (SIGNS[sign] ?? ".");
}

/** Whether a text begins like a preambular paragraph: "Recalling". */
export const opensPreambular = (text: string): boolean => opens(text, OPENS_PREAMBULAR, OPENS_PREAMBULAR_IN_CAPITALS);

/** Whether a text begins like an operative paragraph: "Urges". */
export const opensOperative = (text: string): boolean => opens(text, OPENS_OPERATIVE, OPENS_OPERATIVE_IN_CAPITALS);

/** Whether the first word is in capitals, and the text is not a title that has only capitals. */
export const opensInCapitals = (text: string): boolean => /^\p{Lu}[\p{Lu} ]{2}\p{Lu}.{0,60}[\p{Ll}:]/u.test(text);

/** Whether a text only names who decides: "The General Assembly, meeting in Lyon at its fifth session:". */
export function isFormula(text: string): boolean {
  if (text.length > MAX_LONG_TITLE_LENGTH || [".", ";"].includes(endingOf(text) ?? "")) return false;
  return NAMES_BODY.test(fold(text)) && !text.split(/\s/u).some(opensOperative);
}

/** Whether a line only announces the reasons below it: "considering", "WHEREAS:", "Noting with concern that:". */
export function announcesReasons(text: string): boolean {
  if (text.length > MAX_LEAD_LENGTH || /[,،\n]/u.test(text) || !isLead(text)) return false;
  const words = fold(text).replace(/^(?:and|et|y) /u, "");
  if (words.split(/[\s:]/u).slice(1).some(opensOperative)) return false;
  // "Welcoming remarks" is a heading.
  const rest = words.replace(OPENS_REASONS, "");
  const isPlain = endingOf(text) === ":" || !/^\p{Lu}/u.test(text) || /^(?: (?:that|que|further|also))?$/u.test(rest);
  return rest !== words && isPlain;
}

/** Whether a line only announces the decisions below it: "resolves", "invites the members", "HAS ADOPTED THIS DECISION:". */
export function announcesDecisions(text: string): boolean {
  if (text.length > MAX_LONG_TITLE_LENGTH || !isLead(text)) return false;
  const words = fold(text);
  if (endingOf(text) === ":")
    return ENDS_WITH_VERB.test(words) || (!/^\p{Lu}/u.test(text) && OPENS_DECISIONS.test(words));
  // "Notes", "Mandate" and "Support for bureaus" are headings.
  if (/^notes?$/u.test(words)) return false;
  if (!/^\p{Lu}/u.test(text)) return text.length <= MAX_TITLE_LENGTH && OPENS_DECISIONS.test(words);
  const verb = words.replace(/^(?:hereby|se|(?:now,? )?(?:therefore,? )?(?:be it|it is)) /u, "");
  const isKnown = verb !== words || opensOperative(text) || /^(?:resuelve|resolved|ha[sn]? |have )/u.test(verb);
  return isKnown && ENDS_WITH_VERB.exec(verb)?.index === 0;
}

/** Whether a line only leads from the reasons to the decisions: "NOW, THEREFORE,", "POR TANTO:". */
export const concludesReasons = (text: string): boolean =>
  text.length < MAX_LEAD_LENGTH &&
  /^(?:(?:now,? )?therefore(?:,? be it)?|por (?:lo )?tanto|por lo expuesto|par ces motifs|en consequence|و?بناء على ذلك)\s?[,:،]?$/u.test(
    fold(text),
  );

const isLead = (text: string): boolean => (endingOf(text) ?? ":") === ":";

/** Whether a text is the word that closes a resolution. */
export const isAdoptionLine = (text: string): boolean =>
  text.length < 15 && /^(?:adopted|adoptee?|a(?:prob|dopt)ad[oa]|اعتمدت?|معتمد)\.?$/u.test(fold(text));

export const opensParagraph = (text: string): boolean =>
  !startsInLowerCase(text) && (opensPreambular(text) || opensOperative(text));

/** Whether a number after this text is a reference, as after "in paragraph". */
export const announcesReference = (text: string): boolean => ANNOUNCES_REFERENCE.test(fold(text.slice(-30)));

/** Whether people may be listed after this text, as after "Elects as Vice-Chairs:". */
export const announcesNames = (text: string): boolean => ANNOUNCES_NAMES.test(fold(text.slice(-300)));

/** Whether a text ends with a word with which no sentence or title can end. */
export const breaksOff = (text: string): boolean =>
  /\s(?:the|of|and|or|les?|la|des?|du|et|el|l[oa]s|del|في|من|على|إلى)$/u.test(text.slice(-5)) &&
  endingOf(text) === null;

export const startsWithMonth = (text: string): boolean =>
  /^(?:January|February|March|April|May|June|July|August|September|October|November|December|كانون|شباط|آذار|نيسان|أيار|حزيران|تموز|آب|أيلول|تشرين)(?!\p{L})/u.test(
    text,
  );

export const startsInLowerCase = (text: string): boolean => /^\p{Ll}/u.test(text);

/** Whether a text could be a heading: one short line without a sign at its end. */
export function isTitle(text: string): boolean {
  return text.length <= MAX_TITLE_LENGTH && isLongTitle(text);
}

/** Like `isTitle()`, for a text that a number announces as a title. */
export function isLongTitle(text: string): boolean {
  if (text === "" || text.length > MAX_LONG_TITLE_LENGTH || /[\n\t]/.test(text)) return false;
  return endingOf(text) === null && !startsInLowerCase(text) && /\p{L}/u.test(text);
}

export function withoutDirection(text: string): string {
  return text.replace(/[\u200e\u200f\u061c]/gu, "");
}

function opens(text: string, always: RegExp, inCapitals: RegExp): boolean {
  const start = fold(text.slice(0, 60)).replace(/^\[+/, "");
  return always.test(start) || (opensInCapitals(text) && inCapitals.test(start));
}

/**
 * Returns a text in lower case and with plain spaces, without accents, vowel signs, hamzas and the stroke that stretches
 * Arabic words.
 */
export function fold(text: string): string {
  if (/^[ -~]*$/.test(text) && !text.includes("  ")) return text.toLowerCase();
  return text
    .normalize("NFD")
    .replace(/[\p{M}\p{Cf}ـ]/gu, "")
    .toLowerCase()
    .replace(/[^\S\n]+/gu, " ");
}
