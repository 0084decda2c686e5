import { describe, expect, it } from "@jest/globals";
import { readCsv } from "../../src/domain/accreditation/delegate-list/csv.rules.js";
import {
  type ListAnswers,
  readDelegateList,
} from "../../src/domain/accreditation/delegate-list/delegate-list.rules.js";

const country = (code: string) => ({ country: code, names: [] });
const DELEGATIONS = [
  ...["ZM", "KE", "CI", "FR", "KR", "CG", "CD", "CH", "TR", "BO", "US"].map(country),
  { country: null, names: ["European Union"] },
];
const NONE: ListAnswers = {
  columns: new Map(),
  functions: new Map(),
  languages: new Map(),
  countries: new Map(),
  countryFromAbove: null,
};

function read(lines: string | readonly string[], answers: Partial<ListAnswers> = {}) {
  const text = typeof lines === "string" ? lines : lines.join("\n");
  const reading = readDelegateList(text, DELEGATIONS, { ...NONE, ...answers });
  if ("kind" in reading) throw new Error(reading.message);
  return reading;
}
/** Returns each person as "line country name function"; open questions are "?". */
function peopleOn(lines: string | readonly string[], answers: Partial<ListAnswers> = {}): string[] {
  const { people } = read(lines, answers).people!;
  return people.map((one) => [one.number, one.country ?? "?", one.name, one.function ?? "?"].join(" "));
}

function refusalOf(lines: readonly string[]) {
  try {
    return read(lines);
  } catch (error) {
    return { message: error.message, ...error.place };
  }
}

describe("a file with a list of delegates", () => {
  it("never gives a vote to people whose column of functions is not known: the user must say what it contains", () => {
    const lines = ["Country;Name;Position", "Zambia;Ada Banda;Head of Delegation", "Zambia;José Phiri;Adviser"];
    const { columns, people } = read(lines);
    expect(people).toBeNull();
    expect(columns.map(({ heading, content }) => [heading, content])).toEqual([
      ["Country", "DELEGATION"],
      ["Name", "NAME"],
      ["Position", null],
    ]);
    expect(columns[2]!.samples).toEqual(["Head of Delegation", "Adviser"]);
    expect(peopleOn(lines, { columns: new Map([[3, "FUNCTION"]]) })).toEqual([
      "2 ZM Ada Banda HEAD",
      "3 ZM José Phiri ADVISER",
    ]);
    // If the column contains something else, nobody has a function, which is the next question.
    expect(peopleOn(lines, { columns: new Map([[3, "OTHER"]]) })).toEqual(["2 ZM Ada Banda ?", "3 ZM José Phiri ?"]);
  });

  it.each([
    ["no column of functions", ["Country,Name", "ZM,Ada"], ""],
    ["an empty function", ["Country,Name,Function", "ZM,Ada,"], ""],
    ["a similar function", ["Pays,Nom,Fonction", "ZM,Ada,Conseiller technique"], "Conseiller technique"],
    ["two functions", ["Country,Name,Function", "ZM,Ada,Delegate / Adviser"], "Delegate / Adviser"],
    ["another title", ["País,Nombre,Función", "ZM,Ada,Jefa de gabinete"], "Jefa de gabinete"],
  ])("asks for the function of people with %s", (_title, lines, text) => {
    expect(peopleOn(lines)).toEqual(["2 ZM Ada ?"]);
    expect(read(lines).people!.unknownFunctions).toEqual([{ text, lines: [2], names: ["Ada"] }]);
    expect(peopleOn(lines, { functions: new Map([[text.toUpperCase(), "ADVISER"]]) })).toEqual(["2 ZM Ada ADVISER"]);
    expect(peopleOn(lines, { functions: new Map([[text, null]]) })).toEqual([]);
  });

  it.each([
    ["Congo", ["CG", "CD"]],
    ["الكونغو", ["CG", "CD"]],
    ["Korea", ["KR"]],
    ["Atlantis", []],
    ["Zambia / Kenya", []],
  ])("asks which delegation “%s” is", (text, candidates) => {
    const lines = ["Country,Name,Function", `${text},Ada,Delegate`, `${text.toUpperCase()},Ben,Adviser`];
    expect(peopleOn(lines)).toEqual(["2 ? Ada DELEGATE", "3 ? Ben ADVISER"]);
    const [question, ...others] = read(lines).people!.unknownCountries;
    expect(others).toEqual([]);
    expect(question).toMatchObject({ text, lines: [2, 3] });
    expect(question!.candidates.map((one) => one.country)).toEqual(candidates);
    expect(peopleOn(lines, { countries: new Map([[text, "CD"]]) })).toEqual(["2 CD Ada DELEGATE", "3 CD Ben ADVISER"]);
    expect(peopleOn(lines, { countries: new Map([[text, null]]) })).toEqual([]);
  });

  it.each([
    ["English", "Country,Name,Function", "Côte d'Ivoire,Ada,Head of delegation"],
    ["French", "Pays,Nom,Fonction", "COTE D’IVOIRE,Ada,Cheffe de délégation"],
    ["Spanish", "País,Nombre,Función", "Ivory Coast,Ada,Jefa de la delegación"],
    ["Arabic", "الدولة,الاسم,الصفة", "كوت ديفوار,Ada,رئيسة الوفد"],
    [
      "two languages",
      "Pays / Country,Nom (Name),Fonction / Function",
      "CIV,Ada,Chef de délégation / Head of delegation",
    ],
  ])("can be in %s", (_title, headings, line) => {
    expect(peopleOn([headings, line])).toEqual(["2 CI Ada HEAD"]);
  });

  it.each([
    ["a byte order mark and Windows line ends", "\ufeffCountry,Name,Function\r\nZM,Ada,Adviser\r\n", 2],
    ["semicolons, and a comma in a name", "Country;Name;Function\nZM;Ada;Adviser\nZM;Phiri, José;Adviser", 2],
    ["tabs", "Country\tName\tFunction\nZM\tAda\tAdviser", 2],
    ["a line that names the separator", "sep=;\r\nCountry;Name;Function\r\nZM;Ada;Adviser", 2],
    ["a title above the headings", "List of delegates;;\n;;\nCountry;Name;Function\nZM;Ada;Adviser", 4],
    ["empty lines at the end", "Country,Name,Function\nZM,Ada,Adviser\n,,\n,,\n\n", 2],
    ["spaces before quotes", 'Country, Name, Function\nZM, "Ada", Adviser', 2],
    ["an observer organisation", "Organisation,Name,Function\nEuropean union,Ada,Adviser", 2],
  ])("can have %s", (title, text, line) => {
    const place = title.includes("observer") ? "European Union" : "ZM";
    expect(peopleOn(text)[0]).toBe(`${line} ${place} Ada ADVISER`);
  });

  it.each([
    ["First name,Last name", "Ada,Banda", "Ada Banda"],
    ["Nom,Prénom", "BANDA,Ada", "Ada BANDA"],
    ["Nombre,Apellidos", "Ada,Banda Phiri", "Ada Banda Phiri"],
    ["Name,No", ' "Banda, Ada", ""', "Banda, Ada"],
  ])("can have the name in the columns %s", (headings, cells, name) => {
    expect(peopleOn([`Country,Function,${headings}`, `ZM,Adviser,${cells}`])).toEqual([`2 ZM ${name} ADVISER`]);
  });

  it("can have merged cells, if the user confirms that the country comes from the line above", () => {
    const lines = ["Country,Name,Function", "ZM,Ada,Head", ",Ben,Adviser", "Kenya,,", ",Eve,Head"];
    expect(read(lines).people).toMatchObject({ linesWithoutCountry: [3, 5], linesWithoutName: [4] });
    expect(peopleOn(lines, { countryFromAbove: true })).toEqual(["2 ZM Ada HEAD", "3 ZM Ben ADVISER", "5 KE Eve HEAD"]);
    expect(peopleOn(lines, { countryFromAbove: false })).toEqual(["2 ZM Ada HEAD", "3  Ben ADVISER", "5  Eve HEAD"]);
  });

  it("asks what all columns contain if the list has no headings", () => {
    const lines = ["ZM,Ada,Adviser", "KE,Eve,Head"];
    expect(read(lines).columns).toMatchObject([{ content: null }, { content: null }, { content: null }]);
    const columns = new Map([[1, "DELEGATION"] as const, [2, "NAME"] as const, [3, "FUNCTION"] as const]);
    expect(peopleOn(lines, { columns })).toEqual(["1 ZM Ada ADVISER", "2 KE Eve HEAD"]);
  });

  it("asks again if the user says that an unknown column contains what another heading promised", () => {
    const lines = ["Country,Name,Function,Position in delegation", "ZM,Ada,Delegate general,Adviser"];
    expect(read(lines).columns).toMatchObject([{}, {}, { content: "FUNCTION" }, { content: null }]);
    const both = read(lines, { columns: new Map([[4, "FUNCTION"]]) });
    expect(both.columns).toMatchObject([{}, {}, { content: null }, { content: "FUNCTION" }]);
    const columns = new Map([[3, "OTHER"] as const, [4, "FUNCTION"] as const]);
    expect(peopleOn(lines, { columns })).toEqual(["2 ZM Ada ADVISER"]);
  });

  it("asks whether a second column with an organisation is the employer", () => {
    const lines = ["Country,Organisation,Name,Function", "CH,European Union,Ada,Head", "ZM,Police,Ben,Head"];
    expect(read(lines).columns[1]).toMatchObject({ heading: "Organisation", content: null });
    expect(peopleOn(lines, { columns: new Map([[2, "OTHER"]]) })).toEqual(["2 CH Ada HEAD", "3 ZM Ben HEAD"]);
    const { people } = read(lines, { columns: new Map([[2, "DELEGATION"]]) });
    expect(people!.unknownCountries.map(({ text }) => text)).toEqual(["CH / European Union", "ZM / Police"]);
    const codes = ["Code,Country,Name,Function", "ZM,Zambia,Ada,Head"];
    expect(peopleOn(codes)).toEqual(["2 ZM Ada HEAD"]);
  });

  it.each([
    ["code", ["Code,Country,Name,Function", "B17,ZM,Ada,Head"], { heading: "Code", content: null }],
    ["delegation", ["Delegation,Name,Function", "ZM,Ada,Head"], { heading: "Delegation", content: "DELEGATION" }],
  ])("knows what the column “%s” contains, or asks", (_heading, lines, column) => {
    expect(read(lines).columns[0]).toMatchObject(column);
  });

  it("can group people below the name of their country, if the user confirms it", () => {
    const lines = ["Name,Function", "ZAMBIA,", "Ada,Head", "Ben,Adviser", "CONGO,", "Eve,Head", "GERMANY,", "Urs,Head"];
    expect(read(lines).people!.linesWithoutCountry).toEqual([3, 4, 6, 8]);
    const { people, unknownCountries, linesWithoutName } = read(lines, { countryFromAbove: true }).people!;
    expect(people.map(({ name, country: code }) => `${name} ${code}`)).toEqual([
      ...["Ada ZM", "Ben ZM"],
      ...["Eve null", "Urs null"],
    ]);
    expect(unknownCountries.map(({ text }) => text)).toEqual(["CONGO", "GERMANY"]);
    expect(linesWithoutName).toEqual([2, 5, 7]);
    // BEN is also the code of Benin.
    expect(peopleOn(["Country,Name", "ZM,Ada", ",Ben"], { countryFromAbove: true })).toEqual([
      "2 ZM Ada ?",
      "3 ZM Ben ?",
    ]);
  });

  it.each([
    ["USA,", "US"],
    ["U.S.A.,", "US"],
    ["United States,2 delegates", "US"],
    ["Usa,", "?"],
    ["Untied States,", "?"],
    ["Untied States,two people", "?"],
    [",Untied States", "?"],
  ])("never puts the people below the line %j into the delegation above it", (line, country) => {
    const lines = ["Name,Function", "Kenya,", "Juma,Delegate", line, "Grace,Delegate"];
    const functions = new Map([
      ["", null],
      ["two people", null],
    ]);
    expect(peopleOn(lines, { countryFromAbove: true, functions })).toEqual([
      "3 KE Juma DELEGATE",
      `5 ${country} Grace DELEGATE`,
    ]);
  });

  it("takes a doubtful line for a country or a person, as the user answers", () => {
    const lines = ["Name,Function", "Kenya,", "Amerika,", "Grace,Delegate"];
    const answers = { countryFromAbove: true, functions: new Map([["", "ADVISER" as const]]) };
    const withAnswer = (code: string) => peopleOn(lines, { ...answers, countries: new Map([["Amerika", code]]) });
    expect(withAnswer("US")).toEqual(["4 US Grace DELEGATE"]);
    expect(withAnswer("KE")).toEqual(["3 KE Amerika ADVISER", "4 KE Grace DELEGATE"]);
  });

  it.each([
    ['ZM,"Ada,Head', "KE,Ben,Head"],
    ['ZM,"Ada,Head', 'KE,"Otieno, Ben",Head'],
    ['ZM,"Jay" Phiri,Adviser', "KE,Ben,Head"],
    ['",Eve,Adviser', '",Urs,Adviser'],
    ['ZM,",Adviser', 'KE,",Head'],
    ['"ZM,Eve,Adviser', 'KE,Urs,Adviser"'],
    ['ZM,Eve,"', 'KE,Urs,",Adviser'],
  ])("is refused with the line of a stray quote: %s, %s", (...lines) => {
    expect(refusalOf(["Country,Name,Function", "", "KE,Bo,Adviser", ...lines])).toMatchObject({
      character: "U+0022",
      line: 4,
      message: expect.stringMatching(/^In line 4, a cell begins with a quotation mark/),
    });
  });

  it("says what to do if a cell with several lines looks like another person", () => {
    const lines = ["Country,Name,Function", 'KE,Bo,"Arrives late', 'needs: visa, hotel, car"'];
    expect(refusalOf(lines)).toMatchObject({ line: 2, message: expect.stringContaining("If it really is one cell") });
  });

  it("sees a quote after a space at the start of a line", () => {
    expect(readCsv(' "Name",Country\n "Doe, John",France').map(({ cells }) => cells)).toEqual([
      ["Name", "Country"],
      ["Doe, John", "France"],
    ]);
  });

  it("is refused with the place of U+0000, and the way to save it", () => {
    expect(refusalOf(["Country,Name", "ZM,A\0da"])).toMatchObject({
      character: "U+0000",
      line: 2,
      message: expect.stringContaining("CSV UTF-8"),
    });
  });

  it.each([
    ["United States", "Name,Function,E-mail", "Kenya,,", "Ada,Head,a@x.org", "United States,,ncb@x.org"],
    ["USA", "Name,Function,Language", "Kenya,,", "Ada,Head,English", "USA,,English"],
    ["USA", "Name,Function,E-mail", "Kenya,,ncb@x.org", "Ada,Head,a@x.org", "USA,,ncb@y.org"],
  ])("asks about the line of “%s” with other cells (%#)", (text, ...top) => {
    const lines = [...top, "John,Delegate,"];
    const answers = { countryFromAbove: true, functions: new Map([["", "ADVISER" as const]]) };
    // Without candidates, any delegation can be chosen: the line may be a person.
    expect(read(lines, answers).people!.unknownCountries.at(-1)).toMatchObject({ text, lines: [5], candidates: [] });
    const countries = new Map(Object.entries({ Kenya: "KE", [text]: "US" }));
    expect(peopleOn(lines, { ...answers, countries })).toEqual(["3 KE Ada HEAD", "5 US John DELEGATE"]);
  });

  it.each([null, "ADVISER" as const])("asks about a line with only a name (no function: %s)", (answer) => {
    const lines = ["Country,Name,Function", "Kenya,Ada,Head", ",Untied States,", ",John,Delegate"];
    const answers = { countryFromAbove: true, functions: new Map([["", answer]]) };
    expect(peopleOn(lines, answers).at(-1)).toBe("4 ? John DELEGATE");
    const countries = new Map([["Untied States", "US"]]);
    expect(peopleOn(lines, { ...answers, countries })).toEqual(["2 KE Ada HEAD", "4 US John DELEGATE"]);
  });

  it("asks about a misspelt country above its people that has a further cell", () => {
    const lines = ["Name,Function,E-mail", "Kenya,,", "Ada,Head,", "Untied States,,us@x.org", "John,Delegate,"];
    const answers = { countryFromAbove: true, functions: new Map([["", "ADVISER" as const]]) };
    expect(peopleOn(lines, answers).at(-1)).toBe("5 ? John DELEGATE");
    const countries = new Map([["Untied States", "US"]]);
    expect(peopleOn(lines, { ...answers, countries }).slice(-2)).toEqual(["3 KE Ada HEAD", "5 US John DELEGATE"]);
  });

  it.each([
    "Untied States,us@x.org",
    "Estados Unidso,us@x.org",
    "Amerrika,us@x.org",
    "UNTIED STAETS,us@x.org",
    "Untied Staets,2 delegates",
  ])("asks about the line %s in a list without functions", (line) => {
    const lines = ["Name,E-mail", "Kenya,", "Ada Banda,a@x.org", "Ben Otieno,b@x.org", line, "John Doe,j@x.org"];
    const answers = { countryFromAbove: true, functions: new Map([["", "ADVISER" as const]]) };
    expect(peopleOn(lines, answers).at(-1)).toBe("6 ? John Doe ADVISER");
    const countries = new Map([[line.split(",")[0]!, "US"]]);
    expect(peopleOn(lines, { ...answers, countries }).slice(-2)).toEqual([
      "4 KE Ben Otieno ADVISER",
      "6 US John Doe ADVISER",
    ]);
  });

  it("asks about a misspelt country if every country has a further cell", () => {
    const lines = ["Name,E-mail", "Kenya,k@x.org", "Ada Banda,a@x.org", "Untied States,us@x.org", "John Doe,j@x.org"];
    const answers = { countryFromAbove: true, functions: new Map([["", "ADVISER" as const]]) };
    const countries = new Map([["Kenya", "KE"]]);
    expect(peopleOn(lines, { ...answers, countries }).at(-1)).toBe("5 ? John Doe ADVISER");
    countries.set("Untied States", "US");
    expect(peopleOn(lines, { ...answers, countries })).toEqual(["3 KE Ada Banda ADVISER", "5 US John Doe ADVISER"]);
  });

  it("asks about a country among the names if the countries have a column, because it can be a person", () => {
    const lines = ["Country,Name,Function", "Kenya,Ada,Head", ",France,", ",John,Delegate"];
    const answers = { countryFromAbove: true, functions: new Map([["", "ADVISER" as const]]) };
    const withAnswer = (code: string) => peopleOn(lines, { ...answers, countries: new Map([["France", code]]) });
    expect(peopleOn(lines, answers).at(-1)).toBe("4 ? John DELEGATE");
    expect(withAnswer("KE")).toEqual(["2 KE Ada HEAD", "3 KE France ADVISER", "4 KE John DELEGATE"]);
    expect(withAnswer("FR")).toEqual(["2 KE Ada HEAD", "4 FR John DELEGATE"]);
  });

  it("takes countries among the names for headings if the people below them have their own", () => {
    const lines = ["Name,Country,Function", "KENYA,,", "Ada,Kenya,Head", "FRANCE,,", "Eva,France,Head"];
    expect(peopleOn(lines)).toEqual(["3 KE Ada HEAD", "5 FR Eva HEAD"]);
  });

  it("does not doubt names in a list that has nothing else", () => {
    const { people } = read(["Country,Name", "ZM,Ada", ",Juma", ",Grace"], { countryFromAbove: true });
    expect(people!.people.map((one) => one.country)).toEqual(["ZM", "ZM", "ZM"]);
  });

  const FIRST_TABLE = ["Country,Name,Function", "Kenya,Ada,Head", "Zambia,Bo,Head", "Late registrations"];
  it.each(["Country,Name,Function,E-mail", "Pays,Nom,Fonction"])("can have a second table with %s", (headings) => {
    expect(peopleOn([...FIRST_TABLE, headings, "France,Eva,Head"])).toEqual([
      "2 KE Ada HEAD",
      "3 ZM Bo HEAD",
      "6 FR Eva HEAD",
    ]);
  });

  it.each([
    [[...FIRST_TABLE, "Name,Country,Function,E-mail", "Eva,France,Head,"], /^Lines 1 and 5 have different headings/],
    [[...FIRST_TABLE, "Name,Country", "Eva,France"], /^Lines 1 and 5 have different headings/],
    [["Kenya,Ada,Head", "Country,Name,Function", "France,Eva,Head"], /^Line 1 seems to name a person/],
    [["Land,Person", "Kenya,Ada", "Country,Name,Function", "France,Eva,Head"], /^Line 2 seems to name a person/],
  ])("is refused with the line if people would be lost or misread (%#)", (lines, reason) => {
    expect(() => read(lines)).toThrow(reason);
  });

  it("takes neither a form above the table nor a person for headings", () => {
    const form = ["Country:,Kenya", "Name:,Juma,E-mail:,j@x.org", "Kenya,1 delegate"];
    expect(peopleOn([...form, "Country,Name,Function", "Kenya,Ada,Head"])).toEqual(["5 KE Ada HEAD"]);
    const { columns } = read(["Land,Name,Task,Visa", "Kenya,Ada,Delegate,No", "Kenya,Bo,Head,Yes"]);
    expect(columns[1]).toMatchObject({ heading: "Name", samples: ["Ada", "Bo"] });
  });

  it.each([
    ["Notes", ["", '"', '"']],
    ["Notes", ['"late', "", 'screen 15"']],
    ["Notes,Phone", ['"late', "", 'screen 15"']],
    ["Notes,Phone", ['"late,1', ",2", 'screen 15",3']],
  ])("is refused if quotes in the columns %s join lines: %j", (headings, notes) => {
    const lines = ["Ada", "Bo", "Cy"].map((name, index) => `Kenya,${name},Delegate,${notes[index]}`);
    expect(refusalOf([`Country,Name,Function,${headings}`, ...lines])).toMatchObject({ character: "U+0022" });
  });

  it("can have notes with several lines and commas", () => {
    const notes = ['"late\nneeds a visa, a hotel"', '"Room 4, Block B, Ring Road, Nairobi\nKenya"', ""];
    const lines = ["Ada", "Bo", "Cy"].map((name, index) => `Kenya,${name},Delegate,${notes[index]}`);
    expect(peopleOn(["Country,Name,Function,Notes", ...lines])).toEqual([
      "2 KE Ada DELEGATE",
      "3 KE Bo DELEGATE",
      "4 KE Cy DELEGATE",
    ]);
  });

  it("can have any number of empty lines and columns", () => {
    const empty = ",".repeat(300);
    const text = `${"\n".repeat(30_000)}Country,Name${empty}Function${empty}\nZM,Ada${empty}Head${empty}`;
    expect(peopleOn(text)).toEqual(["30002 ZM Ada HEAD"]);
  });

  it("keeps two people in one cell apart, for the enrolment to report them", () => {
    expect(peopleOn('Country,Name,Function\nKE,"Juma Otieno\nGrace Wanjiru",Head')).toEqual([
      "2 KE Juma Otieno\nGrace Wanjiru HEAD",
    ]);
  });

  it.each([
    ["E-mail,Language", "a@example.org,fr-CA", "a@example.org", "FR"],
    ["Courriel,Langue", "no address,Anglais", "no address", "EN"],
    ["Correo electrónico,Idioma", "n/a,Árabe", null, "AR"],
    ["البريد الإلكتروني,اللغة", "-,الإسبانية", null, "ES"],
    ["Email,Language", ",German", null, null],
  ])("can have the columns %s", (headings, cells, email, language) => {
    const { people } = read([`Country,Name,Function,${headings}`, `ZM,Ada,Head,${cells}`]).people!;
    expect(people).toMatchObject([{ email, language }]);
  });

  it.each([
    ["", "The list is empty."],
    ["\n,,\n", "The list is empty."],
    ["Country,Name,Function", "The list has headings, but no people."],
    ["Name,Function\nAda,Head", "No column contains the country or organisation of the people."],
    ["Country,Name,Function,Remarks\nZM,,Head,Arrives late", "No line has the name of a person."],
    ["Country,Function\nZM,Head", "No column contains the names of the people."],
    [`Country,Name\n${"ZM,Ada\n".repeat(10_000)}`, /^The list is too large/],
  ])("is rejected with a reason (%#)", (text, reason) => {
    const sentence = expect.stringMatching(reason);
    expect(readDelegateList(text, DELEGATIONS, NONE)).toMatchObject({
      message: typeof reason === "string" ? reason : sentence,
    });
  });
});
