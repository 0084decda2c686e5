import { lazy } from "react";
import { withMessages } from "../../messages/messages.js";

const load = () => withMessages("proposals", import("./own-language-form.js"));

export const OwnLanguageForm = lazy(async () => ({ default: (await load()).OwnLanguageForm }));
export const OtherLanguage = lazy(async () => ({ default: (await load()).OtherLanguage }));
