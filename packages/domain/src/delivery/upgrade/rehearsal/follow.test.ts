import { expect, test } from 'vitest';
import { mayFollowRollout } from './follow.ts';

const at = (id: string, version: string) => ({
  id,
  staging: id.startsWith('stg'),
  installed: [{ product: 'erp', version }],
});
const rollout = { staging: 'stg', product: 'erp', from: '1.0', sites: [{ site: 'stg' }, { site: 'a' }] };

test.each([
  ['a site of the plan is still behind', [at('stg', '1.0'), at('a', '1.0')], true],
  ['a site outside the plan needs its version', [at('stg', '1.0'), at('b', '1.0')], false],
  ['another staging site has that version', [at('stg', '1.0'), at('b', '1.0'), at('stg2', '1.0')], true],
  ['a site outside the plan has another version', [at('stg', '1.0'), at('b', '0.9')], true],
  ['it was upgraded by hand', [at('stg', '1.1')], false],
  ['it has become a production site', [{ ...at('stg', '1.0'), staging: false }], false],
])('whether staging follows when %s', (_, sites, follows) => {
  expect(mayFollowRollout(rollout, sites)).toBe(follows);
});
