/** People who sign, a contract with limits, and what the worker would pass to its jobs. */
import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { createLogger } from '@perennial/service-kit/logger';
import { openSigners } from './signers.ts';
import { aContract } from './tenant.ts';

export const openPreventive = async (clauses = {}, more?) => {
  const signers = await openSigners(more);
  const { store, scopeOf, clock, flow } = signers.world;
  const scope = scopeOf('lead');
  const contract = await store.contracts.put(scope, aContract('acme', { services: allServices(clauses) }), {
    reason: 'as signed',
  });
  for (const id of ['owen', 'lei']) {
    const person = await store.registers.get(scope, 'people', id);
    await store.registers.put(
      scope,
      'people',
      [{ ...person, contacts: { email: `${id}@example.com` } }],
      'test',
    );
  }
  return {
    ...signers,
    store,
    scope,
    clock,
    deps: {
      store,
      now: () => clock.now,
      logger: createLogger('test', 'silent'),
      consoleUrl: 'http://console',
      command: (workflowId, envelope) => flow.answer({ workflowId, envelope }),
    },
    post: (as, path, body = {}, key?) => signers.say(as, 'POST', path, body, key),
    used: async (service) =>
      (await store.entitlements.use(scope, contract, clock.now)).find((one) => one.service === service),
    mails: async (about) =>
      (await store.deliveries.list(scope, { limit: 100 })).items.filter(({ ticket }) => ticket === about),
    sign: async (as, no, decision = { verdict: 'approve' }) => {
      // A one-time code is valid once.
      clock.now += 30_000;
      await signers.begin(no);
      const challenge = await signers.say(as, 'POST', `/v1/approvals/${no}/challenge`, decision);
      if (challenge.status >= 400) return challenge;
      return signers.say(as, 'POST', `/v1/approvals/${no}/sign`, signers.answerTo(challenge.json, as));
    },
  };
};
