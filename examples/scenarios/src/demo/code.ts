/** `code.ts ROLE`: password and a fresh code of one of the demo's people, a line each, as `perennial approve` takes them. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { nextCode } from '@perennial/devstack/demo/login';
import { readyFile } from '@perennial/legacy-erp/demo/stack';
import { z } from 'zod';

const fileOf = (name: string): string =>
  fileURLToPath(new URL(`../../../../.devstack/demo-upgrade/${name}`, import.meta.url));

const { people } = readyFile.parse(JSON.parse(readFileSync(fileOf('ready.json'), 'utf8')));
const [role = ''] = process.argv.slice(2);
const person = people[role];
if (!person)
  throw new Error(
    `the demo has no user with the role "${role}"; available roles: ${Object.keys(people).join(', ')}`,
  );

// Each command runs this anew: whoever signs twice within half a minute would type a code that has signed,
// and five of those lock the account.
const given = fileOf('codes.json');
const used = new Map(
  existsSync(given)
    ? z.array(z.tuple([z.string(), z.int()])).parse(JSON.parse(readFileSync(given, 'utf8')))
    : [],
);
const code = await nextCode(person, used);
writeFileSync(given, JSON.stringify([...used]));
process.stdout.write(`${person.password}\n${code}\n`);
