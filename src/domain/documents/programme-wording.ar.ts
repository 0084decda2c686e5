import type { enProgramme } from "./programme-wording.en.js";

export const arProgramme: typeof enProgramme = {
  "programme.title": "البرنامج",
  "programme.empty": "لا توجد جلسات في البرنامج بعد.",
  "programme.noTime": "لم يُحدَّد الوقت بعد",
  "programme.unplaced": "على جدول أعمال إحدى الجلسات",
  "programme.cancelled": "أُلغيت: {title}",
  "programme.interpretation": "الترجمة الشفوية: {languages}",
  "programme.speakers": "المتحدثون:",
  "programme.presentations": "العروض",
};
