/** Loaded only when somebody writes a text, or reads one that staff have entered. */
import { lazy } from "react";

const load = () => import("./text-form.js");

export const NewText = lazy(async () => ({ default: (await load()).NewText }));
export const RevisedText = lazy(async () => ({ default: (await load()).RevisedText }));
export const EnteredText = lazy(async () => ({ default: (await load()).EnteredText }));
