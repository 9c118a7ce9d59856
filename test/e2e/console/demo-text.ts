import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';

/** The sources of everything that the demo's and the tests' users type. */
export const typedText = (): string =>
  globSync(
    [
      'packages/domain/src/delivery/upgrade/testing/a-plan.ts',
      'packages/devstack/src/demo/**/*.*',
      'examples/*/{src,plans}/**/*.{ts,yaml}',
      'test/e2e/console/{records,screen-records,site}.ts',
    ],
    { cwd: rootOf() },
  )
    .map((path) => readFileSync(join(rootOf(), path), 'utf8'))
    .join('\n');

/** The ids of everything that has a name. */
export const namedIds = async (store, scope): Promise<Set<string>> => {
  const rows = await store.contracts.list(scope);
  for (const register of ['customers', 'sites', 'modules', 'people', 'groups'])
    rows.push(...(await store.registers.list(scope, register, { limit: 500 })).items);
  return new Set(rows.map(({ id }) => id));
};
