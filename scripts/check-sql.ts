import { createRequire } from "node:module";
import { join, relative } from "node:path";
import pg from "pg";
import type { DataSource } from "typeorm";
import type TS from "typescript";
import { columnsOf, forEachKey } from "../src/platform/database/prepared-statements.js";
import { packageRoot } from "../src/platform/package-root.js";

// An import would first scan the whole compiler for the names of its exports.
const ts = createRequire(import.meta.url)("typescript") as typeof TS;

/** With fewer statements, this check no longer recognises how the server sends its SQL. */
const MINIMUM = 450;
/** Stands for a part of a statement that is known only at run time. */
const UNKNOWN = "\0";

const files = ts.sys.readDirectory(join(packageRoot(), "src"), [".ts"]);
// Names only have to lead to their declarations in src/, so the types of packages are not loaded.
const program = ts.createProgram(files, { noResolve: true, noLib: true, types: [] });
const checker = program.getTypeChecker();

/** Lets PostgreSQL parse the SQL in src/ without running it, and compares it with its calls. Returns the faults. */
export async function checkSql(url: string, source: DataSource): Promise<string[]> {
  const client = new pg.Client(url);
  await client.connect();
  const calls = program.getSourceFiles().flatMap((file) => callsIn(file));
  const faults: string[] = [];
  let count = 0;
  for (const call of calls) {
    const [statement, values] = call.arguments.slice(ts.isIdentifier(call.expression) ? 2 : 0);
    const text = textOf(source, statement, new Map());
    if (text.includes(UNKNOWN) || text.startsWith("SET ")) continue;
    count += 1;
    const fault = await describe(client, text).then(
      (columns) => compareValues(text, values) ?? compareColumns(call, columns),
      String,
    );
    const file = call.getSourceFile();
    const { line } = file.getLineAndCharacterOfPosition(call.getStart());
    if (fault) faults.push(`${relative(packageRoot(), file.fileName)}:${line + 1}: ${fault}`);
  }
  await client.end();
  console.log(`PostgreSQL has parsed the SQL of ${count} of ${calls.length} calls.`);
  return count < MINIMUM ? [...faults, `scripts/check-sql.ts must find at least ${MINIMUM} statements.`] : faults;
}

function callsIn(node: TS.Node, calls: TS.CallExpression[] = []): TS.CallExpression[] {
  if (ts.isCallExpression(node) && /(\.query|^queryPrepared)$/.test(node.expression.getText())) calls.push(node);
  ts.forEachChild(node, (child) => void callsIn(child, calls));
  return calls;
}

/** Follows constants, and functions that only return a text. `bound` has the arguments of those functions. */
function textOf(source: DataSource, node: TS.Node | undefined, bound: ReadonlyMap<TS.Node, string>): string {
  const text = (part: TS.Node | undefined): string => textOf(source, part, bound);
  if (!node) return UNKNOWN;
  if (ts.isStringLiteralLike(node) || ts.isNumericLiteral(node)) return node.text;
  if (ts.isTemplateExpression(node))
    return node.head.text + node.templateSpans.map((span) => text(span.expression) + span.literal.text).join("");
  if (ts.isIdentifier(node)) return text(definitionOf(node));
  if (ts.isBlock(node)) return text(node.statements[0]);
  if (ts.isReturnStatement(node)) return text(node.expression);
  if (!ts.isCallExpression(node)) return bound.get(node) ?? UNKNOWN;
  const [first, second, table, prefix] = node.arguments;
  const name = node.expression.getText();
  if (name === "forEachKey" && ts.isArrayLiteralExpression(first!))
    return forEachKey(first.elements.map(text), text(second));
  // Its columns do not change the parameters or the result's names, so the rest of the statement can be checked without them.
  if (name === "auditRowOf") return "jsonb_build_object()";
  const entity = name === "columnsOf" && source.entityMetadatas.find((meta) => meta.name === second!.getText());
  if (entity) return columnsOf(source.manager, entity.target as new () => object, text(table), prefix && text(prefix));
  const callee = definitionOf(node.expression);
  if (!callee || !(ts.isArrowFunction(callee) || ts.isFunctionDeclaration(callee))) return UNKNOWN;
  const given = callee.parameters.map((key, index) => [key, text(node.arguments[index] ?? key.initializer)] as const);
  return textOf(source, callee.body, new Map([...bound, ...given]));
}

/** Returns the value of a constant, and the declaration of any other name. */
function definitionOf(name: TS.Node): TS.Node | undefined {
  let symbol = ts.isIdentifier(name) ? checker.getSymbolAtLocation(name) : undefined;
  if (symbol && symbol.flags & ts.SymbolFlags.Alias) symbol = checker.getAliasedSymbol(symbol);
  const node = symbol?.valueDeclaration;
  return node && ts.isVariableDeclaration(node) && node.parent.flags & ts.NodeFlags.Const ? node.initializer : node;
}

/** Returns the names of the columns that a statement returns. */
function describe(client: pg.Client, text: string): Promise<string[]> {
  return new Promise((resolve, reject) => {
    let columns: string[] = [];
    client.query({
      submit(connection: pg.Connection): void {
        connection.parse({ name: "", text, types: [] }, true);
        connection.describe({ type: "S" }, true);
        connection.sync();
      },
      handleRowDescription: ({ fields }: pg.QueryResult) => (columns = fields.map(({ name }) => name)),
      handleError: reject,
      handleReadyForQuery: () => resolve(columns),
    });
  });
}

function compareValues(text: string, values: TS.Node | undefined): string | null {
  if (values && (!ts.isArrayLiteralExpression(values) || values.elements.some(ts.isSpreadElement))) return null;
  const given = values?.elements.length ?? 0;
  const needed = Math.max(0, ...[...text.matchAll(/\$(\d+)/g)].map(([, number]) => Number(number)));
  return given === needed ? null : `the statement has ${needed} parameters, but the call gives ${given}`;
}

/** The type of a row is the call's type argument, or in the type of the variable that receives the result. */
function compareColumns(call: TS.CallExpression, columns: readonly string[]): string | null {
  const holder = call.parent.parent;
  let row = call.typeArguments?.[0] ?? (ts.isVariableDeclaration(holder) ? holder.type : undefined);
  while (row && (ts.isArrayTypeNode(row) || ts.isTupleTypeNode(row)))
    row = ts.isArrayTypeNode(row) ? row.elementType : row.elements[0];
  const properties = row ? checker.getTypeFromTypeNode(row).getProperties() : [];
  const missing = properties.find(({ name, flags }) => !(flags & ts.SymbolFlags.Optional) && !columns.includes(name));
  return missing ? `the statement returns no column "${missing.name}"` : null;
}
