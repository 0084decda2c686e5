import { describe, expect, it } from "@jest/globals";
import { joinText } from "../../src/domain/recommendation/paragraphs.rules.js";
import { readText, readWording } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { docxOf, paragraph, run } from "../support/built-files.js";
import { read, shown } from "./read-text-file.js";

/** "|" stands between paragraphs, "*" for bold type, "#" for the style of a heading, and "~" for a tab. */
const partsOf = (lines: string): string[] => lines.replaceAll("~", "\t").split("|");
const paste = (lines: string, gap = "\n", corrections = []) =>
  readText(partsOf(lines).join(gap), { locale: "EN", corrections });
const fileOf = (lines: string): Buffer =>
  docxOf(
    partsOf(lines)
      .map((one) => {
        if (one[0] === "#") return paragraph(one.slice(1), '<w:pStyle w:val="Heading1"/>');
        return paragraph(one[0] === "*" ? run(one.slice(1), "<w:b/>") : one);
      })
      .join(""),
  );
const noted = ({ notes }, kind: string): string[] => notes.flatMap((one) => (one.kind === kind ? one.typed : []));

describe.each([
  ["pasted with line breaks", async (lines: string) => paste(lines)],
  ["pasted with blank lines", async (lines: string) => paste(lines, "\n\n")],
  ["in a Word file", (lines: string) => read(fileOf(`*Boats|${lines}`))],
])("a text %s", (_, reading) => {
  // prettier-ignore
  it.each([
    ["Whereas:|(1) Boats are stolen.|(2) Few are found.|HAS ADOPTED THIS DECISION:|1. A list is kept.|2. It is shared.", "P P P - 1. 2."],
    ["WHEREAS:|1. Boats are stolen.|2. Few are found.|NOW, THEREFORE, BE IT RESOLVED that:|1. A list is kept.", "P P P - 1."],
    ["The Council,|Considering that:|1. boats are stolen;|2. few are found,|1. Urges care;|2. Ends.", "P P P P 1. 2."],
    ["The Council,|Noting that:|1. Boats are stolen.|2. Few are found.|Decides:|3. To keep a list.", "P P P P - 1."],
    ["The Council,|1. Considering that boats are stolen.|2. Noting that few are found.|RESOLVES:|1. To keep a list.", "P P P - 1."],
    ["The Council,|PP1 Recalling the plan;|PP2 Sad about thefts;|OP1 Urges care.", "P P P 1."],
    ["The Meeting,|considering|a)~that it rains;|b)~that it is cold,|noting|that few sail,|resolves|1~to wait;|2~to meet,|instructs the Director|1~to report.", "P P P(a) P(b) P P - 1. 2. - 3."],
    ["La Conférence,|considérant|a) que des bateaux sont volés ;|b) que peu sont retrouvés,|décide|1 de tenir une liste ;|2 de la publier.", "P P P(a) P(b) - 1. 2."],
    ["Le Conseil,|VU :|1. Le rapport annuel.|2. Les réponses.|CONSIDÉRANT :|1. Que des bateaux sont volés.|PAR CES MOTIFS,|DÉCIDE :|1. De tenir une liste.", "P P P P P P P - 1."],
    ["VISTOS:|El informe anual.|CONSIDERANDO:|Que se roban barcos.|Que pocos aparecen.|Por tanto, la Junta, en uso de sus atribuciones,|RESUELVE:|Artículo 1.- Aprobar el plan.|Artículo 2.- Publicarlo.", "P P P P P P - 1. 2."],
    ["CONSIDERANDO:|I. Que se roban barcos.|II. Que pocos aparecen.|POR TANTO|ACUERDA:|PRIMERO: Aprobar el plan.|SEGUNDO: Publicarlo.", "P P(a) P(b) P - 1. 2."],
    ["CONSIDERANDO:|1. Que se roban barcos.|2. Que pocos aparecen.|EL CONSEJO DE PUERTOS|DICTAMINA:|1. Aprobar el plan.", "P P P P - 1."],
    ["CONSIDERANDO:|1) Que se roban barcos.|2) Que pocos aparecen.|SE RESUELVE:|Aprobar el plan.|Publicarlo.", "P P P - 1. 2."],
    ["إن المؤتمر،|إذ يضع في اعتباره|أ) أن القوارب تسرق؛|ب) أن القليل يسترد،|يقرر|1~أن تعد قائمة؛|2~أن تنشر.", "P P P(a) P(b) - 1. 2."],
    ["إن المجلس،|بعد الاطلاع على:|1- مذكرة الأمانة،|2- تقرير اللجنة،|قرر ما يلي:|1- اعتماد الخطة.|2- نشرها.", "P P P P - 1. 2."],
    ["The Parties,|Recalling the plan,|Have agreed as follows:|Article 1|Purpose|Boats are listed.|Article 2|1. The list is shared.", "P P - - - - - 1."],
    ["Preamble|1. Boats are stolen.|2. Few are found.|The Conference therefore|RESOLVES|1. To keep a list.", "P P P P - 1."],
    ["CONSIDERING THAT|1. Boats are stolen.|AND NOTING THAT|2. It rains.|THE BOARD|HEREBY DECIDES|3. To keep a list.", "P P P P P - 1."],
    ["ANTECEDENTES:|1. El informe.|CONSIDERANDO:|1. Que se roban.|RESUELVE|Artículo\u00a01.- Instar.|Artículo\u00a02.- Pedir.", "P P P P - 1. 2."],
    ["Considerando que se roban barcos,|POR TANTO:|RESUELVE:|Aprobar el plan.|Publicarlo.", "P P - 1. 2."],
    ["WHEREAS, boats are stolen;|NOW, THEREFORE, BE IT|RESOLVED, that a list be kept.", "P P 1."],
    ["La Junta,|CONSIDERANDO|I|Que se roban barcos.|II|Que pocos aparecen.|POR TANTO|RESUELVE|1. Instar.|2. Pedir.", "P P P P P P P - 1. 2."],
    ["The Council,|HAVING REGARD to the plan;|On the proposal of the Committee:|I. AGREES to meet.|II. URGES care.", "P P P 1. 2."],
    ["The Council,|Recalling the plan,|In the light of the above:|Urges care;|Requests a report.", "P P P 1. 2."],
    ["The Council,|Recalling the plan,|Asks members to:|Note the plan.", "P P 1. 2."],
    ["considering|a) that it rains,|resolves|to wait.", "P P(a) - 1."],
    ["1. Recognizing the need, bureaus keep a list.|2. Urges care.", "1. 2."],
    ["The Meeting,|Noting that:|(a) it rains,|(b) it is cold,|Proclaims a year of boats;|Urges care.", "P P P(a) P(b) 1. 2."],
  ])("has the preamble of %s", async (lines, expected) => {
    const { paragraphs } = await reading(lines);
    expect(shown(paragraphs)).toBe(expected);
    const revised = readText(joinText(paragraphs.map(({ text }) => text)), { locale: "EN", earlier: paragraphs });
    expect(revised.paragraphs.map(({ kind, label, text }) => ({ kind, label, text }))).toEqual(
      paragraphs.map(({ kind, label, text }) => ({ kind, label, text })),
    );
  });

  // prettier-ignore
  it.each([
    ["1 Scope|Boats are listed.|2 Entries|2.1 Each has one.|2.2 It names:|2.2.1 The hull.", "I. - II. 1. 2. (a)", "1 2 2.1 2.2 2.2.1"],
    ["1.~Objet|1.1~Le registre est tenu.|2.~Entrées|2.1~Il est publié.", "I. 1. II. 2.", "1. 1.1 2. 2.1"],
    ["١~النطاق|١.١~تسجل القوارب.|٢~القيود|٢.١~لكل قارب قيد.", "I. 1. II. 2.", "١ ١.١ ٢ ٢.١"],
    ["4.1 Cada barco tiene un asiento.|4.2 Se publica.", "1. 2.", "4.1 4.2"],
    ["1. Urges:|1.1 Care;|1.2 Speed.", "1. (a) (b)", "1.1 1.2"],
    ["1. Urges:|(A) care;|(B) speed.", "1. (a) (b)", "(A) (B)"],
    ["1. Urges care;|1 bis Notes it;|1a. Asks for it;|[2. Ends.]", "1. 2. 3. 4.", "1 bis 1a. 2."],
    ["1. Urges care;|2. bis Ends.", "1. 2.", "2. bis"],
    ["1. Urges care.|Appendix A|Forms|1. They apply.", "1. Annex 1.", "Appendix A"],
    ["Article 1: Boats are listed.|Article 2: The list is shared.", "1. 2.", "Article 1: Article 2:"],
    ["المادة (1): تسجل القوارب.|المادة (2): تنشر القائمة.", "1. 2.", "المادة (1): المادة (2):"],
    ["Artículo N° 1: Se listan.|Artículo N° 2: Se publican.", "1. 2.", "Artículo N° 1: Artículo N° 2:"],
    ["FIRST: Boats are listed.|SECOND: The list is shared.", "1. 2.", "FIRST: SECOND:"],
    ["Article 7: Boats are listed.|Article 9: The list is shared.", "- -", ""],
    ["1. Urges care.|Goal 2: Boats|2. Ends.", "1. - 2.", ""],
    ["1 Urges care;|2 Ends.", "1. 2.", ""],
    ["2~Entries|2.1~Each has one.|2.2~It is shared.", "- (a) (b)", "2.1 2.2"],
    ["G7 Ministers meet.|G8 Ministers agree.", "1. 2.", ""],
    ["Urges care.|Day 1: Boats are listed.|Day 2: The list is shared.|Requests a report.", "1. - - 2.", ""],
  ])("has one number on each paragraph of %s, and a note for each other label", async (lines, expected, changed) => {
    const text = await reading(lines);
    expect([shown(text.paragraphs), noted(text, "RENUMBERED").join(" ")]).toEqual([expected, changed]);
    expect(text.paragraphs.filter(({ label, text }) => label && /^\[?(\p{Nd}|bis|Article|Goal)/u.test(text))).toEqual([]);
  });

  it.each([
    "1. Allocates:|1 boat;|2 engines.",
    "1. Meets on:|1 March;|2 April.",
    "1. Notes the rise.|2.5 million boats are listed.",
    "1. (a) Decides to meet;|(b) Urges care;|2. Ends.",
    "1. Names the seat:|12 bis rue de la Paix.",
    "1. Buys:|2 (new) boats.",
    "The Meeting,|[1. Recalling the plan,]|1. Urges care.",
    "1. Decides that the rule reads:|“Rule 1|[2. Boats are listed.]”|2. Ends.",
    "Principle 1: Boats are listed.|This is urgent.|Principle 2: The list is shared.",
    "Section 1. Boats are listed.|Section 2. The list is shared.",
    "The Meeting,|Action 1 – Boats are listed.|Action 2 – The list is shared.",
    "A.1 Boats are listed.|A.2 Engines are listed.|B.1 The list is shared.",
    "[1] Boats are listed.|[2] The list is shared.",
    "Principle No. 1: Boats are listed.|Principle No. 2: The list is shared.",
    "المبدأ (1): تسجل القوارب.|المبدأ (2): تنشر القائمة.",
    "R1. Boats are listed.|R2. The list is shared.",
    "2.1 “Boat” means a hull.|2.2 “List” means a register.",
  ])("keeps the figures and letters of %s", async (lines) => {
    const printed = (await reading(lines)).paragraphs.map(({ label, text }) => (label ? `${label} ${text}` : text));
    expect(printed.join("|").replaceAll("\n", "|")).toBe(lines);
  });

  it("prints one number for a heading or an annex without a title", async () => {
    const lines = "The Meeting,|I|1. Urges care.|II|2. Ends.|Annex|1. It meets.";
    const { paragraphs } = await reading(lines);
    expect(paragraphs.map(({ label, text }) => (label ? `${label} ${text}` : text)).join("|")).toBe(lines);
    expect([1, 3, 5].map((index) => paragraphs[index].level)).toEqual(["HEADING", "HEADING", "ANNEX"]);
  });

  it.each([
    "المادة (1)",
    "الجدول رقم (1): القوارب",
    "الشكل 1-6 – الميناء",
    "الجدول 1.A – القوارب",
    "Article No. 1 – Scope",
    "Table 1a – Boats",
    "Tableau n° 1 : Bateaux",
    "Cuadro N.º 1: Barcos",
  ])("prints no numeral before %s", async (title) => {
    const { paragraphs } = await reading(`1. Urges care.|${title}|2. Ends.`);
    expect(paragraphs[1]).toMatchObject({ label: null, text: title });
  });

  it("says that a heading gets a numeral", async () => {
    expect(noted(await reading("1. Urges care.|Money|2. Ends."), "NUMBER_ADDED")).toEqual(["Money"]);
  });
});

describe("a file", () => {
  it("has reasons below numerals on lines of their own", async () => {
    const lines = "La Junta,|CONSIDERANDO|I|Que se roban barcos.|II|Que pocos aparecen.|1. Insta a cooperar.";
    expect(shown((await read(fileOf(lines))).paragraphs)).toBe("P P P P P P 1.");
  });

  it.each([
    ["*Rules|#Article 1|#Purpose|Boats are listed.|#Article 2|#Entries|Each has one.", "- - - - - -"],
    [
      "*Rules|#1~Scope|Boats are listed.|#Terms|They apply.|#2~Entries|#2.1~Hulls|2.1.1~Each has one.",
      "I. - - - II. - (a)",
    ],
    ["*Rules|Boats are listed.|*Part Two|It is so.|*IV Air|It is so.|*C – Land|It is so.", "1. - 2. - 3. - 4."],
    ["*Rules|Boats are listed.|*7 Entries|Each has one.|*Costs|They are shared.", "1. - 2. I. 3."],
  ])("puts no numeral beside the number of a heading in %s", async (lines, expected) => {
    expect(shown((await read(fileOf(lines))).paragraphs)).toBe(expected);
  });

  it("says that paragraphs got numbers", async () => {
    expect((await read(fileOf("The Meeting,|APPROVES the plan;|URGES care."))).noted).toEqual(["NUMBERS_ADDED"]);
  });

  it("has numbered reasons in automatic lists", async () => {
    const level = '<w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/><w:lvlText w:val="%1"/></w:lvl>';
    const list = (id: number): string =>
      `<w:abstractNum w:abstractNumId="${id}">${level}</w:abstractNum><w:num w:numId="${id}"><w:abstractNumId w:val="${id}"/></w:num>`;
    const item = (text: string, id: number): string => paragraph(text, `<w:numPr><w:numId w:val="${id}"/></w:numPr>`);
    const reasons = paragraph("WHEREAS") + item("Boats are stolen.", 1) + item("Few are found.", 1);
    const file = docxOf(reasons + paragraph("RESOLVES") + item("To list them.", 2), { numbering: list(1) + list(2) });
    expect(shown((await read(file)).paragraphs)).toBe("P P P - 1.");
  });

  // prettier-ignore
  it.each([
    ["*Union des ports|Avant-propos|L’Union réunit les bureaux.|© Union 2031|Tous droits réservés.|*Bateaux volés", "La Conférence,|Rappelant le plan,|1. Décide.", "Bateaux volés"],
    ["*Informe|1. La Junta se reunió en Lima.|2. Asistieron diez países.|Proyecto de decisión 3|*Barcos robados", "La Junta,|Recordando el plan,|1. Decide.", "Barcos robados"],
    ["*اتحاد الموانئ|تمهيد|يجمع الاتحاد مكاتب الساحل.|القرار 7|*القوارب المسروقة", "إن المؤتمر،|إذ يشير إلى الخطة،|1. يقرر ذلك.", "القوارب المسروقة"],
    ["*Resolution 7|Preface|The Union joins the bureaus.|NOTE|Copies are free.|*Registers", "1~Scope|Boats are listed.|2~Entries|2.1~Each has one.", "Registers"],
    ["Foreword|The Union joins the bureaus.|*RESOLUTION No. 4|Subject: Boats", "NOTING the survey,|The Assembly, meeting in Lyon:|APPROVES the plan.", "Boats"],
    ["Foreword|The Union joins the bureaus.|*Our pledge", "Boats are listed.|The list is shared.", "Our pledge"],
    [`${"Series~Harbours|".repeat(50)}Copies are free.|*Boats`, "The Meeting,|Approves the plan.", "Boats"],
  ])("sets the front matter %s apart", async (front, body, title) => {
    const text = await read(fileOf(`${front}|${body}`));
    expect(text).toMatchObject({ title, text: partsOf(body).join("\n\n") });
    expect(noted(text, "FRONT_MATTER")).toHaveLength(1);
  });

  // prettier-ignore
  it.each([
    ["Décision 1/CP.3", "La Conférence,|1. Adopte le plan.", "9e séance plénière|5 mai 2031|Décision 2/CP.3|La Conférence,|1. Crée un fonds.", "Décision 2/CP.3"],
    ["*Barcos", "La Junta,|Aprueba el plan.", "*Motores|La Junta,|Decide crear un fondo.|*Puertos|La Junta,|Pide un informe.", "Motores · Puertos"],
    ["*القرار 1", "إن المؤتمر،|يعتمد الخطة.", "*القرار 2|إن المؤتمر،|يقرر إنشاء صندوق.", "القرار 2"],
    ["*Resolution no. 1:", "The Committee approved the plan.", "*Resolution no. 2:|The Committee created a fund.", "Resolution no. 2:"],
    ["*Boats", "NOTING the survey,|The Assembly:|APPROVES the plan.", "*Engines|NOTING the thefts,|The Assembly:|URGES care.", "Engines"],
    ["*Boats", "The Meeting,|1. Adopts the annex.|Annex|Plan|Boats are listed.", "*Engines|The Meeting,|1. Urges care.", "Engines"],
    ["*Boats", "The Meeting,|1. Approves the plan.", "The Meeting,|1. Urges care.", "The Meeting,"],
  ])("has several texts after %s", async (title, first, others, named) => {
    const text = await read(fileOf([title, first, others].join("|")));
    expect([text.text, noted(text, "SEVERAL_TEXTS")]).toEqual([partsOf(first).join("\n\n"), [named]]);
    const pasted = paste([title, first, others].join("|").replaceAll("*", ""), "\n\n");
    expect(noted(pasted, "TEXT_BEGINS")).toHaveLength(named.split(" · ").length);
  });

  it.each([
    "The Meeting,|1. Adopts the declaration.|Annex|*Declaration|We, the heads of delegation,|Recalling the plan,|1. Agree to meet.",
    "The Meeting,|Recommends this draft to the Assembly:|*Engines|The Assembly,|Urges care.",
    "A|The Meeting,|1. Approves the plan.|B|The Meeting,|1. Urges care.",
    "The Meeting,|I|*Harbours|Recalling the plan,|1. Urges care.|II|*Airports|Noting it,|2. Ends.",
    "Boats are stolen.|*Recommendation 1|Bureaus keep a list.|*Recommendation 2|They share it.",
    "Boats are stolen.|*Measures|Noting the thefts,|Urges care.",
    "The Meeting,|Recalling the plan,|1. Urges care.|The Meeting further,|Noting the cost,|2. Requests a report.",
    "The Meeting,|1. Urges care.|*Engines|The Ministers,|2. Request a report.|3. Agree to meet.",
  ])("is one text: %s", async (lines) => {
    expect(await read(fileOf(`*Boats|${lines}`))).toMatchObject({ title: "Boats", apart: ["TITLE_BLOCK Boats"] });
  });

  it.each([
    ["Comité : Ports|Thème : Bateaux volés|Auteurs : Mali, Togo.", "Bateaux volés"],
    ["*Tema:|Barcos robados|*Patrocinadores: Chile, Perú", "Barcos robados"],
    ["الموضوع: القوارب المسروقة|مقدم من: مصر", "القوارب المسروقة"],
    ["Topic~Stolen boats|Signatories~Kenya", "Stolen boats"],
    ["*Stolen boats|*Lyon, 5 May 2031", "Stolen boats"],
    ["*Stolen boats|*Sponsors: Kenya, Zambia", "Stolen boats"],
    ["*Stolen boats|*Submitted by Kenya and Zambia", "Stolen boats"],
    ["*Bateaux volés|*Présenté par le Mali|*Lyon, août 2031", "Bateaux volés"],
    ["*Barcos robados|*Mayo de 2031", "Barcos robados"],
    ["*Harbour Union|*Agenda 2030", "Agenda 2030"],
    ["*Elections of May 2031", "Elections of May 2031"],
    ["Stolen boats|(Adopted on 5 May 2031)|May 5, 2031", "Stolen boats"],
    ["*Measures against the theft of|*Boats and Engines", "Measures against the theft of Boats and Engines"],
    ["*Boats: a plan for the period up to 31 December 2035", "Boats: a plan for the period up to 31 December 2035"],
    ["Sponsors: Kenya, Zambia|Room: 4", null],
  ])("has the title of %s", async (block, title) => {
    expect(await read(fileOf(`${block}|The Meeting,|Urges care.`))).toMatchObject({
      title,
      text: "The Meeting,\n\nUrges care.",
    });
  });
});

describe("a pasted text", () => {
  it("is read anew between the first and the last paragraph that the author keeps", () => {
    const lines = "1. Copies are free.|Boats|Whereas:|1. Boats are stolen.|Resolves:|1. To list them.|Printed in Lyon";
    const { paragraphs } = paste(lines, "\n\n", [1, 3, 13].map((line) => ({ line, isOmitted: true })) as never);
    expect(shown(paragraphs)).toBe("P P - 1.");
  });

  it("loses its own number where the author asks for a label", () => {
    const { paragraphs, notes } = paste("1. Urges care.|Goal 2: Boats|2. Ends.", "\n", [
      { line: 2, level: "HEADING" },
    ] as never);
    expect([paragraphs[1], notes]).toMatchObject([
      { label: "I.", text: "Boats" },
      [{ kind: "RENUMBERED", typed: "Goal 2:" }],
    ]);
  });

  it.each(["Article 1: Boats are listed.", "2.1 Each has one.", "1 bis Notes it.", "[2. Ends.]", "1 Urges care."])(
    "keeps the stored words %s in a revision",
    (text) => {
      const earlier = [text, text.replace("1", "2")].map((one) => ({
        kind: "OPERATIVE",
        level: "PARAGRAPH",
        text: one,
      }));
      const revised = readText(joinText(earlier.map((one) => one.text)), { locale: "EN", earlier: earlier as never });
      expect(revised).toMatchObject({ paragraphs: earlier, notes: [] });
    },
  );
});

it("takes a figure before a verb for a number, but not one before a noun of the same spelling", () => {
  const wordsOf = (wording: string) => readWording(wording).map(({ text }) => text);
  expect(wordsOf("20 Requests a report.")).toEqual(["Requests a report."]);
  expect(wordsOf("20 Requests were received.")).toEqual(["20 Requests were received."]);
});
