/** The data source for TypeORM's command line. */
import { DataSource } from "typeorm";
import { dataSourceOptions } from "./src/server/data-source.js";

export { dataSourceOptions };

export default new DataSource(dataSourceOptions(process.env["DATABASE_URL"] ?? "postgres://127.0.0.1:5432/rotunda"));
