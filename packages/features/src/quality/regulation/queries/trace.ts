/** How far the sites of a vendor are with a change of regulations, by the registers as they are now. */

import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { affectedBy } from '../../training/queries/affected.ts';
import type { TrainingStore } from '../../training/queries/facts.ts';
import { traceRegulation } from '../rules/trace.ts';
import type { Regulation, RegulationTrace } from '../rules.ts';

export const regulationTrace = async (
  store: TrainingStore & Pick<Store, 'changes'>,
  scope: Scope,
  regulation: Regulation,
  now: number,
): Promise<RegulationTrace> => {
  const { registers, changes, identity } = store;
  const concerned = new Set(regulation.changes.map(({ customer }) => customer));
  const [sites, found, training] = await Promise.all([
    everyItem((page) => registers.list(scope, 'sites', page)),
    Promise.all(regulation.changes.map(({ no }) => changes.get(scope, no))),
    identity.training.list(scope),
  ]);
  const own = found.filter((one) => one !== undefined);
  const replacements: ChangeRecord[] = [];
  for (const { customer, state } of own) {
    const isAbandoned = state === 'withdrawn' || state === 'rolled-back';
    if (!isAbandoned && !(state === 'open' && regulation.approvals)) continue;
    const all = await everyItem((page) => changes.list(scope, { ...page, customer }));
    replacements.push(
      ...all.filter(({ source, approval = '' }) =>
        source?.type === 'upgrade'
          ? regulation.approvals?.includes(approval)
          : isAbandoned && source?.type === 'regulation' && source.id === regulation.id,
      ),
    );
  }
  const { course } = regulation.reading;
  return traceRegulation(
    regulation,
    {
      sites: sites.filter(({ customer, staging }) => concerned.has(customer) && staging !== true),
      changes: new Map(own.map(({ no, state }) => [no, state])),
      replacements,
      affected: await affectedBy(store, scope, regulation, now),
      readers: new Set(
        training.flatMap((record) =>
          record.course === course && record.date <= now && now < record.expiresAt ? [record.person] : [],
        ),
      ),
    },
    now,
  );
};
