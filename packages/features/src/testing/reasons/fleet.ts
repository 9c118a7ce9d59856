/** Routes of releases, freezes and changes: how each is told why, or why it need not be. */
import type { ChangeStep } from '@perennial/domain/delivery/change/rules';
import { aChange } from '@perennial/domain/delivery/change/testing/a-change';
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { freshName } from '@perennial/testkit/stack/fresh';
import type { Row } from './row.ts';
import type { ReasonsWorld } from './world.ts';

/** A change of somebody's that has come as far as the steps take it. */
const aChangeAfter = async ({ world, lead }: ReasonsWorld, steps: ChangeStep[]): Promise<string> => {
  const { author, ...content } = aChange();
  const opened = await world.store.changes.open(lead, { content, author, openedAt: world.clock.now });
  if (opened.kind === 'conflict') throw new Error('no key was given');
  const { no } = opened.record;
  for (const step of steps)
    await world.store.changes.step(lead, no, step, { id: step.name, at: world.clock.now });
  return no;
};
const executor = { id: 'wu.tao', name: 'Wu Tao' };
const begun: ChangeStep[] = [
  { name: 'ask', approval: 'none' },
  { name: 'grant' },
  { name: 'execute', executor },
];
const work = { none: 'a step of the work' };
const words = { none: 'it says something and changes nothing that was there' };

export const fleetReasons: Record<string, Row> = {
  'POST /v1/changes': { none: 'it only ever makes something, and says why by itself' },
  'POST /agents/:tenant/:id/messages': { none: 'an agent tells how its tasks went' },
  'POST /v1/regulations': { none: 'it only ever makes something, and names its source' },
  'POST /v1/regulations/:id/documents/:document/done': { none: 'what was done stands in `note`' },
  'POST /v1/agents': { none: 'it only ever makes something' },
  'POST /v1/agents/:id/revoke': {
    change: async ({ world, lead }) => {
      const id = freshName('agent').toLowerCase();
      await world.store.agents.register(lead, { id, site: 'acme-shanghai', customer: 'acme' });
      return { path: `/v1/agents/${id}/revoke`, by: 'lead', fields: {}, stream: `site-agent/${id}` };
    },
  },
  'POST /v1/changes/:no/repeat': { none: 'it only ever makes something, and says why by itself' },
  'POST /v1/changes/:no/announce': words,
  'POST /v1/change-notices/:no/acknowledge': words,
  'POST /v1/changes/:no/approve': work,
  'POST /v1/changes/:no/execute': work,
  'POST /v1/changes/:no/verify': work,
  'POST /v1/changes/:no/close': work,
  'POST /v1/changes/:no/assess': { none: 'what was found stands in `note`' },
  'POST /v1/changes/:no/rollback': {
    change: async (world) => {
      const no = await aChangeAfter(world, begun);
      return {
        path: `/v1/changes/${no}/rollback`,
        by: 'lead',
        fields: { result: 'equal' },
        stream: `change/${no}`,
      };
    },
  },
  'POST /v1/changes/:no/withdraw': {
    change: async (world) => {
      const no = await aChangeAfter(world, []);
      return { path: `/v1/changes/${no}/withdraw`, by: 'lead', fields: {}, stream: `change/${no}` };
    },
  },
  'DELETE /v1/registers/:name/:id': {
    change: async ({ world, lead }) => {
      const id = freshName('freeze').toLowerCase();
      const when = { kind: 'span', from: '2026-02-16', to: '2026-02-20' } as const;
      await world.store.registers.put(
        lead,
        'freezes',
        [{ id, name: { zh: '封网', en: 'Freeze' }, when }],
        undefined,
      );
      return { path: `/v1/registers/freezes/${id}`, by: 'lead', stream: `freezes/${id}` };
    },
  },
  'POST /v1/releases': {
    change: async ({ world, lead }) => {
      const draft = aRelease({ product: freshName('p').toLowerCase(), state: 'draft' });
      await world.store.releases.put(lead, draft, undefined);
      const raw = JSON.stringify({ ...draft, state: 'released' });
      const stream = `release/${draft.product}@${draft.version}`;
      return { path: '/v1/releases', by: 'lead', file: { raw, type: 'application/json' }, stream };
    },
  },
  'POST /v1/releases/:id/artefacts': { none: 'it only ever makes something' },
  'POST /v1/releases/:id/withdraw': {
    change: async ({ world, lead }) => {
      const release = aRelease({ product: freshName('p').toLowerCase() });
      await world.store.releases.put(lead, release, undefined);
      const id = `${release.product}@${release.version}`;
      return { path: `/v1/releases/${id}/withdraw`, by: 'lead', fields: {}, stream: `release/${id}` };
    },
  },
};
