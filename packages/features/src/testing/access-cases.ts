/** Collects each feature's `testing/access-cases.ts`: its rows of the tenancy and reason tests, and the records that they need. */
import { rootOf } from '@perennial/devstack/here';
import { importAll } from '@perennial/testkit/generate/tables';

const { 'platform/record': record, ...others } = Object.fromEntries(
  await importAll(rootOf(), 'testing/access-cases'),
);

// The standard records come last, because their rows give the other vendor records with the same numbers as Acme's.
const cases = [...Object.values(others), record];

export const featureTenancyRows = cases.flatMap(({ tenancyRows = [] }) => tenancyRows);

export const featureReasons = Object.assign({}, ...cases.map(({ reasons }) => reasons));

/** Creates Acme's records, which contain `word`. Returns their ids by route path. */
export const seedFeatures = async (world, word, ticket) => {
  const ids = {};
  for (const { seed } of cases) Object.assign(ids, await seed?.(world, word, ticket));
  return ids;
};
