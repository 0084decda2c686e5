import { expect, it } from "@jest/globals";
import { readDelegateList } from "../../src/domain/accreditation/delegate-list/delegate-list.rules.js";

const DELEGATIONS = [
  ...["ZM", "KE", "CI", "FR", "KR", "KP", "CG", "CD", "CH", "TR", "BO"].map((country) => ({ country, names: [] })),
  { country: null, names: ["European Union"] },
];

/**
 * Returns each person as "country name function", with "?" for what the user must answer, or the headings of unknown
 * columns.
 */
function read(text: string): string[] {
  const answers = {
    columns: new Map(),
    functions: new Map(),
    languages: new Map(),
    countries: new Map(),
    countryFromAbove: null,
  };
  const reading = readDelegateList(text, DELEGATIONS, answers);
  if ("kind" in reading) return [reading.message];
  if (!reading.people) return reading.columns.flatMap(({ heading, content }) => (content === null ? heading : []));
  return reading.people.people.map((one) => `${one.country ?? "?"} ${one.name} ${one.function ?? "?"}`);
}

// Each list as a spreadsheet or a ministry would send it.
it.each<[string, string, string[]]>([
  [
    "a German Excel, with semicolons and a byte order mark",
    "\uFEFFCountry;Name;Function\r\nZambia;Banda, Ada;Head of Delegation\r\nKenya;Otieno, Ben;Adviser\r\n",
    ["ZM Banda, Ada HEAD", "KE Otieno, Ben ADVISER"],
  ],
  ["tabs", "\uFEFFPaís\tNombre\tFunción\r\nCôte d'Ivoire\tAya Koné\tDelegada\r\n", ["CI Aya Koné DELEGATE"]],
  [
    "a French Excel",
    "Pays;Nom;Prénom;Fonction\r\nCôte d'Ivoire;KONÉ;Aya;Cheffe de délégation\r\n",
    ["CI Aya KONÉ HEAD"],
  ],
  [
    "a title above the headings, sep=; and blank lines",
    "sep=;\r\nThird Annual Meeting;;\r\n;;\r\nCountry;Name;Function\r\nZambia;Ada;Alternate\r\n;;\r\n;;\r\n\r\n",
    ["ZM Ada ALTERNATE"],
  ],
  [
    "a title and a version above headings that are hardly known",
    "Annex 1;;Version 3\nCountry;Person;Task\nZM;Ada;Adviser",
    ["Person", "Task"],
  ],
  [
    "the headings on each printed page",
    "Country,Name,Function\nZM,Ada,Adviser\nCountry,Name,Function\nKE,Eve,Adviser",
    ["ZM Ada ADVISER", "KE Eve ADVISER"],
  ],
  [
    "one column for both names, and names in capitals",
    "COUNTRY;FAMILY NAME / FIRST NAME;FUNCTION\nZAMBIA;BANDA ADA;DELEGATE",
    ["ZM BANDA ADA DELEGATE"],
  ],
  [
    "French headings, and functions for women and men",
    "N°;État;Nom et prénom(s);Fonction\n1;Suisse;MEIER Urs;Délégué(e)\n2;France;ROY Zoé;Conseiller(ère)\n3;France;LUC Max;Membre",
    ["CH MEIER Urs DELEGATE", "FR ROY Zoé ADVISER", "FR LUC Max ?"],
  ],
  [
    "Spanish headings, and functions for women and men",
    "N.º;País;Apellidos;Nombres;Función\n1;Bolivia;QUISPE;María;Jefe/a de delegación\n2;Suiza;MEIER;Urs;Asesor/a",
    ["BO María QUISPE HEAD", "CH Urs MEIER ADVISER"],
  ],
  [
    "Arabic headings, functions and numerals",
    "قائمة أعضاء الوفود\n\nالرقم;الدولة;الاسم واللقب;الصفة\n١;كينيا;منى علي;رئيسة الوفد\n٢;سويسرا;سارة;عضو",
    ["KE منى علي HEAD", "CH سارة ?"],
  ],
  [
    "both Koreas, as they are written in practice",
    `Country,Name,Function\n"Korea, Republic of",A,Delegate\nRepublic of Korea,B,Delegate\nSouth Korea,C,Delegate\nROK,D,Delegate
"Korea, Democratic People's Republic of",E,Delegate\nDPRK,F,Delegate\nKorea,G,Delegate`,
    [
      "KR A DELEGATE",
      "KR B DELEGATE",
      "KR C DELEGATE",
      "KR D DELEGATE",
      "KP E DELEGATE",
      "KP F DELEGATE",
      "? G DELEGATE",
    ],
  ],
  [
    "old and new names, and the two states called Congo",
    "Country,Name,Function\nTürkiye,A,Adviser\nTurkey,B,Adviser\nCongo,C,Adviser\nDR Congo,D,Adviser\nRepublic of the Congo,E,Adviser",
    ["TR A ADVISER", "TR B ADVISER", "? C ADVISER", "CD D ADVISER", "CG E ADVISER"],
  ],
  [
    "an observer organisation, and one that does not take part",
    "Country or organisation;Name;Function\nEuropean Union;Eva;Delegate\nWorld Bank;Tom;Delegate",
    ["European Union Eva DELEGATE", "? Tom DELEGATE"],
  ],
  [
    "a registration form with many columns",
    "Country;Title;First name;Last name;Position;Role in delegation;Email;Passport\nZambia;Ms;Ada;Banda;Minister;Head of delegation;a@b;1",
    ["Title", "Position"],
  ],
  ["no column with functions", "Country;Name\nZambia;Ada\nKenya;Ben", ["ZM Ada ?", "KE Ben ?"]],
  [
    "functions that only look like one that may vote",
    `Country;Name;Function\n${[
      ...[
        "Alternate head of delegation",
        "Deputy head of delegation",
        "Head of delegation, Minister",
        "Head of office",
      ],
      ...["Non-delegate", "Delegate (to be confirmed)", "Conseiller du chef de délégation", "Member", "-", "n/a", ""],
    ]
      .map((text) => `ZM;Ada;${text}`)
      .join("\n")}`,
    Array<string>(11).fill("ZM Ada ?"),
  ],
  [
    "one column for each function",
    "Country;Head of delegation;Delegate;Adviser\nZambia;Ada;Ben;Eve",
    ["Head of delegation", "Adviser"],
  ],
  [
    "quotes within names, and separators within quotes",
    `Country;Name;Function\nKenya;Ada "Addy" Koné;Adviser\n"Zambia";"O'Neil; Ben";"Adviser"`,
    ['KE Ada "Addy" Koné ADVISER', "ZM O'Neil; Ben ADVISER"],
  ],
])("reads a list with %s", (_title, file, people) => {
  expect(read(file)).toEqual(people);
});
