import type { enProgramme } from "./programme-wording.en.js";

export const esProgramme: typeof enProgramme = {
  "programme.title": "Programa",
  "programme.empty": "El programa todavía no tiene sesiones.",
  "programme.noTime": "Hora por determinar",
  "programme.cancelled": "Cancelada: {title}",
  "programme.interpretation": "Interpretación: {languages}",
  "programme.speakers": "Ponentes:",
  "programme.presentations": "Presentaciones",
};
