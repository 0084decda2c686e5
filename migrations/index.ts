import { readdirSync } from "node:fs";
import type { MigrationInterface } from "typeorm";

/** The only way back is the backup, so a migration needs no `down()`. */
type Migration = new () => Omit<MigrationInterface, "down"> & { readonly name: string };

// Jest runs the sources, and everything else the compiled files.
const files = readdirSync(new URL(".", import.meta.url)).filter((file) => /^\d.*\.[jt]s$/.test(file));

/** The migrations of this folder, in the order of their numbers. The SQL of a released one must not be changed. */
export const MIGRATIONS: Migration[] = await Promise.all(files.sort().map(load));

/** The number of the newest migration. It tells releases apart whose tables differ. */
export const LAST_MIGRATION = Math.max(...files.map((file) => parseInt(file)));

async function load(file: string): Promise<Migration> {
  const name = file.replace(/^(\d{13})-(\w+)\.[jt]s$/, "$2$1");
  const { [name]: migration }: Record<string, Migration> = await import(new URL(file, import.meta.url).href);
  if (!migration) throw new Error(`migrations/${file}: a file NUMBER-Name must export the class NameNUMBER.`);
  return migration;
}
