import { composePack } from '@perennial/features/quality/revalidation/rules/compose';
import { aRun, aSpec } from '@perennial/features/quality/revalidation/testing/facts';
import { factsOf } from '@perennial/features/quality/revalidation/testing/pack-facts';

const spec = aSpec('URS-1', 'high');
const facts = factsOf([spec], [aRun(spec, ['failed', 'passed'])]);
const hash = 'c'.repeat(64);
const record = {
  ...facts.record,
  state: 'signed',
  editions: [{ number: 1, hash, signed: { by: '马丽', at: 0 } }],
};

/** Adds Acme's signed pack. */
export const withRevalidation = (store) => ({
  ...store,
  revalidations: {
    get: async ({ tenant, customer = 'acme' }) =>
      tenant === 'demo-vendor' && customer === 'acme' ? record : undefined,
  },
  attachments: {
    get: async (scope, sha256) =>
      sha256 === hash
        ? { bytes: Buffer.from(JSON.stringify(composePack(facts, 1))) }
        : store.attachments.get(scope, sha256),
  },
});
