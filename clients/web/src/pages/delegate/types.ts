export type Tab = "now" | "text" | "agenda" | "floor" | "delegation";
