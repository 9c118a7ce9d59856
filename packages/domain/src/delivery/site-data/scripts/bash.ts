/** A script in which backslashes are literal, except before `${` and a backtick. Substitutions are inserted as they are. */
export const bash = ({ raw }: TemplateStringsArray, ...parts: string[]): string =>
  String.raw({ raw: raw.map((text) => text.replaceAll(/\\(\$\{|`)/g, '$1')) }, ...parts).trim();

/** Drops comments and indentation. An agent accepts a script of at most 20,000 characters. */
export const compact = (script: string): string => script.replaceAll(/^ *#.*\n|^ {2,}/gm, '');

/** One shell word that stands for exactly this text. @throws TypeError for a NUL, which no shell can hold. */
export const quote = (value: string | number): string => {
  const text = String(value);
  if (text.includes('\0')) throw new TypeError('a script cannot hold the character 0');
  return `'${text.replaceAll("'", `'\\''`)}'`;
};

/** What a database engine adds to the built-in steps. Each part defines the named shell functions. */
export type EngineScripts = {
  /** `db_connect`, which sets `db` and `spare`, and `sql`. */
  connect: string;
  /** `db_save FOLDER`, for all databases. */
  save: string;
  /** `db_discard`, and what `test` and `replace` share. */
  load: string;
  /** `db_test FOLDER`, which restores `db` into the spare database and compares the two. */
  test: string;
  /** `db_stage FOLDER` for `db`, which changes no live data, and then `db_replace FOLDER` for all databases. */
  replace: string;
  /** `db_prerequisites` for `db`, which calls `problem` and adds to `db_kb`. */
  prerequisites: string;
};
