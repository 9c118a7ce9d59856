/**
 * A contract from 15 February 2026 for CNY 120,000 a year, paid quarterly. A late response earns 200, capped at 500 a
 * month. The clock starts on 1 March.
 */

import { approvalFor } from '@perennial/store/platform/approval/find';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import { applyOutcome, approvalOf } from '../customers/annual-review/actions/follow.ts';
import { followRenewal } from '../customers/renewal/actions/follow.ts';
import { reducerFlow } from './reducer-flow.ts';
import { openSigners } from './signers.ts';
import { aBody, aContract } from './tenant.ts';

const level = { clocks: [{ name: 'response', target: '1h', hours: '24x7' }] };
export const february = {
  ...aContract('acme'),
  id: 'feb',
  title: 'Agreed with Quirina',
  from: '2026-02-15',
  to: '2027-02-14',
  annualFee: { currency: 'CNY', amount: 12_000_000 },
  instalments: 'quarter',
  levels: { P1: level, P2: level, P3: level },
  credits: { clauses: [{ id: 'late', on: {}, amount: { fixed: 20_000 } }], caps: { month: 50_000 } },
};

export const openFebruary = async (more?: Parameters<typeof openSigners>[0]) => {
  const signers = await openSigners(more);
  const { world } = signers;
  const { store, clock } = world;
  const flow = reducerFlow(store, () => clock.now);
  world.flow.answer = flow.answer;
  const ok = async (as, method, path, body) => {
    const { status, json } = await signers.say(as, method, `/v1/${path}`, body, crypto.randomUUID());
    if (status >= 300) throw new Error(`${path}: ${JSON.stringify(json)}`);
    return json;
  };
  const post = (path, body = {}, as = 'lei') => ok(as, 'POST', path, body);
  const goTo = (date) => {
    clock.now = Date.parse(`${date}T10:00+08:00`);
  };
  await post('contracts?reason=replaced', { ...aContract('acme'), to: '2026-02-14' });
  await post('contracts', february);
  goTo('2026-03-01');
  const scope = world.scopeOf('lead');
  const sign = async (approval, as = 'owen') => {
    clock.now += 60_000;
    await signers.begin(approval);
    const challenge = await post(`approvals/${approval}/challenge`, {}, as);
    return post(`approvals/${approval}/sign`, signers.answerTo(challenge, as), as);
  };
  const deps = { store, now: () => world.clock.now, consoleUrl: '' };
  /** Takes an annual review through its current approval, as its workflow would. */
  const signed = async (review, people) => {
    const wanted = approvalOf(review);
    await store.approvals.request(
      scope,
      { ...wanted, openedAt: world.clock.now },
      { workflowIdOf: (no) => approvalWorkflowId('north', no) },
    );
    for (const as of people) await sign((await approvalFor(store, wanted)).no, as);
    await applyOutcome(deps, scope, review, await approvalFor(store, wanted));
    return store.annualReviews.get(scope, review.no);
  };
  return {
    ...signers,
    store,
    scope,
    goTo,
    tick: flow.tick,
    post,
    get: (path, as = 'owen') => ok(as, 'GET', path),
    async answeredAfter(minutes, over = {}) {
      const { no } = await post('tickets', aBody(over));
      clock.now += minutes * 60_000;
      await flow.tick(`ticket/north/${no}`);
      await post(`tickets/${no}/respond`, {
        plan: 'Restart the posting service, then check the queue of receipts.',
        rollback: 'Go back to the previous release.',
        nextSteps: [{ what: 'Restart', owner: 'lei', by: new Date(clock.now + 3_600_000).toISOString() }],
      });
      return no;
    },
    async giveAddress(id) {
      const person = await store.registers.get(scope, 'people', id);
      await store.registers.put(
        scope,
        'people',
        [{ ...person, contacts: { email: `${id}@example.com` } }],
        'known',
      );
    },
    mailAbout: async (ticket) => (await store.deliveries.list(scope, { ticket, limit: 20 })).items,
    sign,
    signed,
    /** Asks the owner about a renewal, and acts on their signature, as its job would. */
    async renewed(no) {
      const follow = () => followRenewal(deps, { tenant: 'north', id: no });
      await follow();
      await sign((await store.renewals.get(scope, no)).approval);
      await follow();
    },
    deps,
  };
};
