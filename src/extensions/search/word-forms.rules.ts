/** The forms of a word that neither a stemmer nor `search_vector` connects. They are added to a search, not to the indexes. */
import { plainOf } from "../../platform/kernel/excerpt.js";

/** British and American spelling, and the two spellings of "responsible" in Arabic. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/(?<=.{3}[iy])s(?=(e|es|ed|er|ers|ing|able|ation|ations|ational)$)/, "z"],
  [/(?<=.{3}[iy])z(?=(e|es|ed|er|ers|ing|able|ation|ations|ational)$)/, "s"],
  [/(?<=^(arm|behavi|col|endeav|fav|harb|hon|lab|neighb|rig|rum)o)ur/, "r"],
  [/(?<=^(arm|behavi|col|endeav|fav|harb|hon|lab|neighb|rig|rum)o)r/, "ur"],
  [/(?<=^(calib|cent|fib|kilomet|lit|met|theat))re(?=s?$)/, "er"],
  [/(?<=^(calib|cent|fib|kilomet|lit|met|theat))er(?=s?$)/, "re"],
  [/(?<=^(defen|licen|offen|practi))c(?=e)/, "s"],
  [/(?<=^(defen|licen|offen|practi))s(?=e)/, "c"],
  [/(?<=^مس)و(?=ول)/, "ي"],
  [/(?<=^مس)ي(?=ول)/, "و"],
];

/** The regular plurals of English, French and Spanish, in both directions. Stemmers miss those of short or unaccented words. */
const PLURALS: readonly (readonly [RegExp, string])[] = [
  [/(?<=^[a-z]{2,}[a-rt-z])$/, "s"],
  [/(?<=^[a-z]{2,}[a-rt-z])s$/, ""],
  [/(?<=^[a-z]+[aeiou][dlnrsy])$/, "es"],
  [/(?<=^[a-z]+[aeiou][dlnrsy])es$/, ""],
  [/(?<=[a-z]{2})z$/, "ces"],
  [/(?<=[a-z]{2})ces$/, "z"],
  [/(?<=[a-z]{2})ai?l$/, "aux"],
  [/(?<=[a-z]{2})aux$/, "al"],
  [/(?<=[ae]u)$/, "x"],
  [/(?<=[ae]u)x$/, ""],
];

/** Irregular forms of words that conferences often use. Most Arabic nouns have such a plural. */
const IRREGULAR = `
  child children, man men, woman women, person people, life lives, thief thieves, criterion criteria, crisis crises,
  analysis analyses, basis bases, phenomenon phenomena, medium media, forum fora, index indices, appendix appendices,
  memorandum memoranda, curriculum curricula, bureau bureaux, program programme, judgment judgement, inquiry enquiry,
  fulfil fulfill, enrol enroll, steal stole stolen, take took taken, give gave given, make made, hold held, meet met,
  send sent, seek sought, fight fought, build built, write wrote written, undertake undertook undertaken, pay paid,
  travail travaux, oeil yeux, clé clef, nouveau nouvel nouvelle nouvelles,
  جريمة جرائم, وثيقة وثائق, وسيلة وسائل, نتيجة نتائج, ضحية ضحايا, قضية قضايا, قانون قوانين, تقرير تقارير, تدبير تدابير,
  مشروع مشاريع, موضوع مواضيع, أسلوب أساليب, معيار معايير, صندوق صناديق, إقليم أقاليم, برنامج برامج, مركز مراكز, مكتب مكاتب,
  مصدر مصادر, مورد موارد, منطقة مناطق, محكمة محاكم, مسألة مسائل, مشكلة مشاكل, مبدأ مبادئ, مجلس مجالس, مصرف مصارف,
  موقع مواقع, معبر معابر, منفذ منافذ, ميناء موانئ, قاعدة قواعد, قائمة قوائم, حادث حوادث, جانب جوانب, عامل عوامل عمال,
  حق حقوق, حد حدود, جهد جهود, بند بنود, نص نصوص, شعب شعوب, سجن سجون, بنك بنوك, بحث بحوث أبحاث, ظرف ظروف, قيد قيود,
  شرط شروط, وفد وفود, صك صكوك, حرب حروب, طفل أطفال, عمل أعمال, مال أموال, عضو أعضاء, طرف أطراف, هدف أهداف, فرد أفراد,
  شخص أشخاص, حكم أحكام, شكل أشكال, سبب أسباب, خطر أخطار مخاطر, أثر آثار, رأي آراء, صوت أصوات, سوق أسواق, فكرة أفكار,
  سلاح أسلحة, جهاز أجهزة, نشاط أنشطة, نظام أنظمة نظم, دليل أدلة, سؤال أسئلة, دواء أدوية, أداة أدوات, بلد بلدان بلاد,
  ضابط ضباط, شاهد شهود, قاضي قضاة, خبير خبراء, شريك شركاء, رئيس رؤساء, وزير وزراء, سجين سجناء, لجنة لجان, خطة خطط,
  أمة أمم, مادة مواد, مدينة مدن, سفينة سفن, طريق طرق, فريق فرق أفرقة, امرأة مرأة نساء, رجل رجال, سنة سنوات, يوم أيام,
  شهر أشهر شهور`;

const IRREGULAR_FORMS = new Map(
  IRREGULAR.split(",").flatMap((group) => {
    const forms = group.trim().split(" ");
    return forms.map((form) => [plainOf(form), forms.map(plainOf)] as const);
  }),
);

const PARTICLES = /^[وف]?(لل|[بك]?ال|[بلك])?$/;

export interface OtherForms {
  /** Words whose own forms are searched too. */
  readonly spellings: readonly string[];
  /** Words that must stand in a text as they are, because they may not exist and their stems could be those of others. */
  readonly exact: readonly string[];
}

export function otherFormsOf(word: string): OtherForms {
  const plain = plainOf(word);
  const replaced = (rules: typeof SPELLINGS, form: string): string[] =>
    rules.flatMap(([pattern, other]) => (pattern.test(form) ? form.replace(pattern, other) : []));
  const bare = withoutArabicParticles(plain);
  const irregular = [...bare, plain.replace(/s$/, "")].flatMap((form) => IRREGULAR_FORMS.get(form) ?? []);
  const [arabic, latin] = /\p{Script=Arabic}/u.test(plain) ? [irregular, []] : [[], irregular];
  return {
    // After an article, no first letter is taken for a particle.
    spellings: [...bare.flatMap((form) => replaced(SPELLINGS, form)), ...arabic.map((form) => `ال${form}`)],
    exact: [...replaced(PLURALS, plain), ...latin.flatMap((form) => [form, `${form}s`])],
  };
}

/** Returns the word, and what remains of it without each beginning that can be a particle. */
export function withoutArabicParticles(word: string): string[] {
  return [0, 1, 2, 3, 4].flatMap((length) => {
    const [particles, rest] = [word.slice(0, length), word.slice(length)];
    const shortest = length === 0 || /[ال]ل$/.test(particles) ? 2 : 3;
    return PARTICLES.test(particles) && rest.length >= shortest ? rest : [];
  });
}
