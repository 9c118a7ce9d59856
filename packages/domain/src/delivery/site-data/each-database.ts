import { bash } from './scripts/bash.ts';

const loop = bash`
[[ \${PERENNIAL_DATABASES:-} = *$'\n'* ]] || { in_database; exit; }
readarray -t perennial_names <<<"$PERENNIAL_DATABASES"
for PERENNIAL_DB_NAME in "\${perennial_names[@]}"; do
  echo "Database $PERENNIAL_DB_NAME"
  export PERENNIAL_DB_NAME \${PGDATABASE:+"PGDATABASE=$PERENNIAL_DB_NAME"} \${MYSQL_DATABASE:+"MYSQL_DATABASE=$PERENNIAL_DB_NAME"}
  perennial_path=$PERENNIAL_DB_NAME
  [[ $perennial_path =~ ^[A-Za-z0-9_.-]+$ ]] || perennial_path=$(printf %s "$perennial_path" | od -An -v -tx1 | tr ' ' % | tr -d '\n')
  if [[ \${DATABASE_URL:-} =~ ^([^/]*//[^/?]*)[^?]*(.*)$ ]]; then DATABASE_URL=\${BASH_REMATCH[1]}/$perennial_path\${BASH_REMATCH[2]}; fi
  in_database
done`;

const [head, tail] = ['in_database() ( ', `\n)\n${loop}`];

/** Runs a script once for each database that the site covers, until it fails. The variables name one at a time. */
export const inEachDatabase = (script: string): string => `${head}${script}${tail}`;

/** The script as its author wrote it. */
export const withoutDatabaseLoop = (script: string): string =>
  script.startsWith(head) && script.endsWith(tail) ? script.slice(head.length, -tail.length) : script;
