import type { enProgramme } from "./programme-wording.en.js";

export const esProgramme: typeof enProgramme = {
  "programme.title": "Programa",
  "programme.empty": "El programa todavía no tiene sesiones.",
  "programme.noTime": "Hora por determinar",
  "programme.unplaced": "En el orden del día de una de las sesiones",
  "programme.cancelled": "Cancelada: {title}",
  "programme.interpretation": "Interpretación: {languages}",
  "programme.speakers": "Ponentes:",
  "programme.presentations": "Presentaciones",
};
