/** The wording of the programme. */
export const enProgramme = {
  "programme.title": "Programme",
  "programme.empty": "The programme has no sittings yet.",
  "programme.noTime": "Time not set yet",
  "programme.unplaced": "On the agenda of one of the sittings",
  "programme.cancelled": "Cancelled: {title}",
  "programme.interpretation": "Interpretation: {languages}",
  "programme.speakers": "Speakers:",
  "programme.presentations": "Presentations",
};
