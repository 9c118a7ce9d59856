/** How far the sites of a vendor are with a change of regulations, by the registers as they are now. */

import type { ChangeState } from '@perennial/domain/change/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../store.ts';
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
  const [sites, states, training] = await Promise.all([
    everyItem((page) => registers.list(scope, 'sites', page)),
    Promise.all(
      regulation.changes.map(async ({ no }): Promise<[string, ChangeState] | undefined> => {
        const state = (await changes.get(scope, no))?.state;
        return state && [no, state];
      }),
    ),
    identity.training.list(scope),
  ]);
  const { course } = regulation.reading;
  return traceRegulation(
    regulation,
    {
      sites: sites.filter(({ customer, staging }) => concerned.has(customer) && staging !== true),
      changes: new Map(states.filter((one) => one !== undefined)),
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
