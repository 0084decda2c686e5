import type { enProgramme } from "./programme-wording.en.js";

export const frProgramme: typeof enProgramme = {
  "programme.title": "Programme",
  "programme.empty": "Le programme ne comporte pas encore de séances.",
  "programme.noTime": "Horaire à fixer",
  "programme.unplaced": "À l’ordre du jour de l’une des séances",
  "programme.cancelled": "Séance annulée\u00a0: {title}",
  "programme.interpretation": "Interprétation\u00a0: {languages}",
  "programme.speakers": "Intervenants\u00a0:",
  "programme.presentations": "Présentations",
};
