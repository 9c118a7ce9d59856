import { expect, test } from 'vitest';
import { checkNotProduction } from './identity.ts';

const siteOf = (id) => ({
  id,
  customer: 'acme',
  staging: id === 'staging',
  installed: [{ product: 'erp', version: '1.0' }],
  target: { kind: 'agent', id },
});

/** The plant's agent polls for the first time after it has been looked for once. */
const check = (agentWaitMs) => {
  const sites = ['staging', 'plant'].map(siteOf);
  let looks = 0;
  const agentOf = (id) => ({
    id,
    site: id,
    seenAt: id === 'staging' || looks > 1 ? Date.now() : undefined,
  });
  const list = async () => {
    looks += 1;
    return sites.map(({ id }) => agentOf(id));
  };
  const agentBox = ({ site }) => ({
    give: async () => undefined,
    look: async () => ({
      answer: {
        databases: [{ route: 'scripts', identity: { instance: site, lineage: site, role: 'primary' } }],
      },
    }),
  });
  return checkNotProduction({
    store: {
      registers: { list: async () => ({ items: sites }) },
      agents: { list, find: async (_, id) => ({ agent: agentOf(id) }) },
    },
    connectors: { agentBox, siteAllow: [] },
    scope: { tenant: 'vendor' },
    site: sites[0],
    now: Date.now,
    signal: new AbortController().signal,
    agentWaitMs,
  });
};

test('a rehearsal waits for the agent of a new site, and identifies its database', async () => {
  expect(await check(60_000)).toMatchObject({ outcome: 'passed' });
});

test('an agent that stays silent is named as the cause', async () => {
  expect(await check(0)).toMatchObject({
    outcome: 'notTried',
    evidence: expect.stringMatching(/retry: .*agent plant/),
  });
});
