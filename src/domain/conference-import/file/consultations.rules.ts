import { answerProblem, optionsProblem } from "../../conference/checks/consultation.rules.js";
import type { LooseFile } from "./format.rules.js";
import { checkLanguages } from "./references.rules.js";
import { isObserver } from "./seats.rules.js";
import { checkUnique, type Findings, type Path, readableItems } from "../../conference/checks/problem.rules.js";
import { DELEGATION } from "./sentences/people.rules.js";
import { CONSULTATION } from "./sentences/consultations.rules.js";

type Consultation = NonNullable<NonNullable<LooseFile["consultations"]>[number]>;
type Answer = NonNullable<NonNullable<Consultation["answers"]>[number]>;

/** Checks the consultations: their questions, and that the answers and themes fit the questions, the delegations and the state. */
export function checkConsultations(found: Findings, file: LooseFile): void {
  for (const [index, consultation] of readableItems(file.consultations)) {
    const path = ["consultations", index];
    checkLanguages(found, [...path, "titles"], consultation.titles ?? {}, file);
    checkQuestions(found, path, consultation, file);
    checkAnswers(found, path, consultation, file);
    checkThemes(found, path, consultation, file);
    if (consultation.publishedFigures && isIn(consultation, ["PREPARED", "OPEN", "CLOSED"]))
      found.add([...path, "publishedFigures"], CONSULTATION.figuresEarly, "CONFLICT");
  }
}

function checkQuestions(found: Findings, path: Path, { questions }: Consultation, file: LooseFile): void {
  const checkText = (at: Path, texts: object): void => {
    if (Object.keys(texts).length === 0) found.add(at, CONSULTATION.needsText, "MISSING");
    checkLanguages(found, at, texts, file);
  };
  for (const [index, { kind, text, options = [] }] of readableItems(questions)) {
    const at = [...path, "questions", index];
    if (text) checkText([...at, "text"], text);
    for (const [nth, option] of readableItems(options)) checkText([...at, "options", nth], option);
    const problem = kind && optionsProblem({ kind, options });
    if (problem) found.add([...at, "options"], problem);
  }
}

function checkAnswers(found: Findings, path: Path, consultation: Consultation, file: LooseFile): void {
  const answers = readableItems(consultation.answers);
  if (answers.length > 0 && isIn(consultation, ["PREPARED"]))
    found.add([...path, "answers"], CONSULTATION.answeredEarly, "CONFLICT");
  const places = answers.map(
    ([index, { delegation }]) => [[...path, "answers", index, "delegation"], delegation] as const,
  );
  checkUnique(found, places, CONSULTATION.answerRepeated);
  for (const [place, ref] of places) {
    const delegation = file.delegations?.find((one) => one?.ref === ref);
    if (ref === undefined || !file.delegations) continue;
    if (!delegation) found.add(place, DELEGATION.unknown, "UNKNOWN_REFERENCE");
    else if (isObserver(delegation)) found.add(place, CONSULTATION.answerOfObserver, "CONFLICT");
  }
  for (const [index, answer] of answers) checkParts(found, [...path, "answers", index, "parts"], answer, consultation);
}

function checkParts(found: Findings, path: Path, { parts }: Answer, { questions }: Consultation): void {
  checkUnique(
    found,
    readableItems(parts).map(([index, { question }]) => [[...path, index, "question"], question?.toString()]),
    CONSULTATION.partRepeated,
  );
  for (const [index, part] of readableItems(parts)) {
    const { question: number, text = "", choices = [] } = part;
    if (number === undefined || !questions) continue;
    if (!("text" in part) && !("choices" in part)) found.add([...path, index], CONSULTATION.partEmpty, "MISSING");
    if (number > questions.length)
      found.add([...path, index, "question"], CONSULTATION.unknownQuestion, "UNKNOWN_REFERENCE");
    const { kind, options = [] } = questions[number - 1] ?? {};
    if (!kind || choices.includes(undefined)) continue;
    const problem = answerProblem({ kind, options }, { text, choices: choices as number[] });
    if (problem) found.add([...path, index, problem.field], problem.sentence);
  }
}

function checkThemes(found: Findings, path: Path, consultation: Consultation, file: LooseFile): void {
  const themes = readableItems(consultation.themes);
  if (themes.length > 0 && isIn(consultation, ["PREPARED", "OPEN"]))
    found.add([...path, "themes"], CONSULTATION.themesEarly, "CONFLICT");
  const answered = new Set(readableItems(consultation.answers).map(([, { delegation }]) => delegation));
  for (const [index, { titles = {}, delegations }] of themes) {
    checkLanguages(found, [...path, "themes", index, "titles"], titles, file);
    const places = readableItems(delegations).map(
      ([nth, ref]) => [[...path, "themes", index, "delegations", nth], ref] as const,
    );
    checkUnique(found, places, CONSULTATION.delegationRepeated);
    for (const [place, ref] of places) if (!answered.has(ref)) found.add(place, CONSULTATION.noAnswer, "CONFLICT");
  }
}

/** An invalid state is undefined, and a missing one is PREPARED. */
function isIn(consultation: Consultation, states: readonly Consultation["state"][]): boolean {
  return states.includes("state" in consultation ? consultation.state : "PREPARED");
}
