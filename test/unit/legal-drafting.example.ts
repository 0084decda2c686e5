import type { Consequence } from "../../src/domain/recommendation/amendments/adoption/consequences.rules.js";

/** Phrases of a text and what an amendment makes of them. */
export type Phrases = readonly (readonly [string, string])[];

export interface Case {
  readonly title: string;
  readonly text: string;
  /** Adopted first. */
  readonly one: Phrases;
  readonly other: Phrases;
  readonly effect: Consequence["effect"];
  /** The text once both are adopted. */
  readonly both?: string;
  readonly contradiction?: { readonly original: string; readonly adopted: string; readonly proposed: string };
  readonly toRead?: readonly string[];
}

export const REPLY =
  "Invites National Central Bureaus to reply within six months, and to report to the General Secretariat every year.";
export const CALL = "Calls upon States, police forces and the General Secretariat to share what they know.";
const REPONSE =
  "Invite les Bureaux centraux nationaux à répondre dans un délai de six mois\u202F; prie l’Organisation de faire rapport chaque année.";
const RESPUESTA =
  "Insta a los Estados e instituciones a responder, de conformidad con su legislación nacional, en un plazo de seis meses.";
const RADD = "يدعو المكاتب المركزية الوطنية إلى الرد في غضون ستة أشهر، وإلى تقديم تقرير كل سنة.";

/** Pairs of amendments to one paragraph, in the four languages of the web app. */
export const CASES: readonly Case[] = [
  {
    title: "English: different words of one sentence",
    text: REPLY,
    one: [["six months", "three months"]],
    other: [["every year", "every two years"]],
    effect: "REBASED",
    both: "Invites National Central Bureaus to reply within three months, and to report to the General Secretariat every two years.",
  },
  {
    title: "English: a number and its unit never make a term that nobody proposed",
    text: REPLY,
    one: [["six months", "three months"]],
    other: [["six months", "six weeks"]],
    effect: "CONTRADICTED",
    contradiction: { original: "six months", adopted: "three months", proposed: "six weeks" },
  },
  {
    title: "English: two values for one word",
    text: REPLY,
    one: [["six", "three"]],
    other: [["six", "two"]],
    effect: "CONTRADICTED",
    contradiction: { original: "six", adopted: "three", proposed: "two" },
  },
  {
    title: "English: two insertions at one place stand in the order of their numbers",
    text: CALL,
    one: [["States, police", "States, customs services, police"]],
    other: [["States, police", "States, border agencies, police"]],
    effect: "REBASED",
    both: "Calls upon States, customs services, border agencies, police forces and the General Secretariat to share what they know.",
    toRead: ["States, customs services, border agencies, police"],
  },
  {
    title: "English: the same change proposed twice",
    text: REPLY,
    one: [["six months", "three months"]],
    other: [["within six", "within three"]],
    effect: "CONTAINED",
    both: "Invites National Central Bureaus to reply within three months, and to report to the General Secretariat every year.",
  },
  {
    title: "English: an amendment that has the change of another one and more",
    text: REPLY,
    one: [["six", "three"]],
    other: [
      ["six", "three"],
      ["every year", "twice a year"],
    ],
    effect: "REBASED",
    both: "Invites National Central Bureaus to reply within three months, and to report to the General Secretariat twice a year.",
  },
  {
    title: "English: a change in a clause that was deleted",
    text: REPLY,
    one: [[" within six months", ""]],
    other: [["six", "three"]],
    effect: "CONTRADICTED",
    contradiction: { original: "within six months", adopted: "", proposed: "within three months" },
  },
  {
    title: "English: the deletion of a clause in which a word was changed",
    text: REPLY,
    one: [["six", "three"]],
    other: [[" within six months", ""]],
    effect: "REBASED",
    both: "Invites National Central Bureaus to reply, and to report to the General Secretariat every year.",
  },
  {
    title: "English: words inserted beside a clause are not deleted with it",
    text: REPLY,
    one: [["reply", "reply in writing"]],
    other: [[" within six months", ""]],
    effect: "CONTRADICTED",
    contradiction: { original: "within six months", adopted: "in writing within six months", proposed: "" },
  },
  {
    title: "English: a new sentence behind a last word that changes",
    text: REPLY,
    one: [["every year.", "every month."]],
    other: [["every year.", "every year. The report is public."]],
    effect: "REBASED",
    both: "Invites National Central Bureaus to reply within six months, and to report to the General Secretariat every month. The report is public.",
  },
  {
    title: "English: a word that stays by chance in a clause that is written again",
    text: REPLY,
    one: [["to report to the General Secretariat every year", "to inform all members of the results without delay"]],
    other: [["the General", "the Secretary General and the General"]],
    effect: "CONTRADICTED",
    contradiction: {
      original: "report to the General Secretariat every year",
      adopted: "inform all members of the results without delay",
      proposed: "report to the Secretary General and the General Secretariat every year",
    },
  },
  {
    title: "English: one unchanged word between two changes is enough, and the chair reads the phrase",
    text: "Requests a reply within six calendar months.",
    one: [["six", "three"]],
    other: [["months", "weeks"]],
    effect: "REBASED",
    both: "Requests a reply within three calendar weeks.",
    toRead: ["within three calendar weeks."],
  },
  {
    title: "English: a figure is one word",
    text: "Approves a budget of 10,000,000 euros.",
    one: [["10,000,000", "20,000,000"]],
    other: [["10,000,000", "10,000,500"]],
    effect: "CONTRADICTED",
    contradiction: { original: "10,000,000", adopted: "20,000,000", proposed: "10,000,500" },
  },
  {
    title: "English: the symbol of a document is one word",
    text: "Recalling resolution AG-2019-RES-04 on global policing goals,",
    one: [["AG-2019-RES-04", "AG-2020-RES-04"]],
    other: [["AG-2019-RES-04", "AG-2019-RES-05"]],
    effect: "CONTRADICTED",
    contradiction: { original: "AG-2019-RES-04", adopted: "AG-2020-RES-04", proposed: "AG-2019-RES-05" },
  },
  {
    title: "English: a comma changes beside a word that changes",
    text: "Requests States, where appropriate to consult each other.",
    one: [["appropriate to", "appropriate, to"]],
    other: [["appropriate", "possible"]],
    effect: "REBASED",
    both: "Requests States, where possible, to consult each other.",
    toRead: ["where possible, to"],
  },
  {
    title: "French: narrow spaces stay, whatever the keyboard has sent",
    text: REPONSE,
    one: [["six mois\u202F;", "trois mois ;"]],
    other: [["l’Organisation de faire rapport chaque année", "l'Organisation de faire rapport tous les deux ans"]],
    effect: "REBASED",
    both: "Invite les Bureaux centraux nationaux à répondre dans un délai de trois mois\u202F; prie l’Organisation de faire rapport tous les deux ans.",
  },
  {
    title: "French: words before a semicolon and behind it",
    text: REPONSE,
    one: [["six mois", "six mois au plus tard"]],
    other: [["prie l’Organisation", "charge le Secrétariat général"]],
    effect: "REBASED",
    both: "Invite les Bureaux centraux nationaux à répondre dans un délai de six mois au plus tard\u202F; charge le Secrétariat général de faire rapport chaque année.",
  },
  {
    title: "French: a figure with narrow spaces is one word",
    text: "Approuve un budget de 10\u202F000\u202F000 euros.",
    one: [["10\u202F000\u202F000", "20\u202F000\u202F000"]],
    other: [["10\u202F000\u202F000", "10\u202F000\u202F500"]],
    effect: "CONTRADICTED",
    contradiction: {
      original: "10\u202F000\u202F000",
      adopted: "20\u202F000\u202F000",
      proposed: "10\u202F000\u202F500",
    },
  },
  {
    title: "French: a word between quotation marks",
    text: "Rappelle que le terme «\u202Fdonnées\u202F» désigne aussi les images\u202F!",
    one: [["données", "informations"]],
    other: [["les images", "les images et les sons"]],
    effect: "REBASED",
    both: "Rappelle que le terme «\u202Finformations\u202F» désigne aussi les images et les sons\u202F!",
  },
  {
    title: "Spanish: a conjunction follows the word that it stands before",
    text: RESPUESTA,
    one: [["e instituciones", "y organizaciones"]],
    other: [["e instituciones", "y otras instituciones"]],
    effect: "CONTRADICTED",
    contradiction: { original: "e instituciones", adopted: "y organizaciones", proposed: "y otras instituciones" },
  },
  {
    title: "Spanish: a phrase between commas is deleted beside another change",
    text: RESPUESTA,
    one: [[", de conformidad con su legislación nacional,", ""]],
    other: [["seis meses", "noventa días"]],
    effect: "REBASED",
    both: "Insta a los Estados e instituciones a responder en un plazo de noventa días.",
  },
  {
    title: "Spanish: opening marks stay with their sentence",
    text: "¿Procede la recomendación? Decida la Asamblea.",
    one: [["¿Procede", "¿Procede ahora"]],
    other: [["Decida la Asamblea", "Decida el Comité"]],
    effect: "REBASED",
    both: "¿Procede ahora la recomendación? Decida el Comité.",
  },
  {
    title: "Arabic: different words of one sentence",
    text: RADD,
    one: [["ستة أشهر", "ثلاثة أشهر"]],
    other: [["كل سنة", "كل سنتين"]],
    effect: "REBASED",
    both: "يدعو المكاتب المركزية الوطنية إلى الرد في غضون ثلاثة أشهر، وإلى تقديم تقرير كل سنتين.",
  },
  {
    title: "Arabic: a number and its unit",
    text: RADD,
    one: [["ستة أشهر", "ثلاثة أشهر"]],
    other: [["ستة أشهر", "ستة أسابيع"]],
    effect: "CONTRADICTED",
    contradiction: { original: "ستة أشهر", adopted: "ثلاثة أشهر", proposed: "ستة أسابيع" },
  },
  {
    title: "Arabic: two insertions before a comma",
    text: RADD,
    one: [["أشهر،", "أشهر على الأكثر،"]],
    other: [["أشهر،", "أشهر من تاريخ الطلب،"]],
    effect: "REBASED",
    both: "يدعو المكاتب المركزية الوطنية إلى الرد في غضون ستة أشهر على الأكثر من تاريخ الطلب، وإلى تقديم تقرير كل سنة.",
    toRead: ["أشهر على الأكثر من تاريخ الطلب، وإلى"],
  },
  {
    title: "Arabic: invisible marks of direction are no words",
    text: "يحيط علما بالقرار 75/1\u200F، ويطلب المتابعة.",
    one: [["75/1", "76/1"]],
    other: [["المتابعة", "المتابعة والتقييم"]],
    effect: "REBASED",
    both: "يحيط علما بالقرار 76/1\u200F، ويطلب المتابعة والتقييم.",
    toRead: ["بالقرار 76/1\u200F، ويطلب المتابعة والتقييم."],
  },
];
