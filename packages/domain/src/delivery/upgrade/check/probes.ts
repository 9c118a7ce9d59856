/** Checks that every probe can run at every site. Discovering this during the window would cause a rollback. */

import { msg } from '@perennial/messages/message';
import type { PlanCheck } from '../plan/rules.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { KnownSite, PlanFinding, SiteAddress } from './facts.ts';
import { error } from './find.ts';

/** The site field that each probe kind needs. Commands run on the target, and webhooks have their own URL. */
export const addressFor: Partial<Record<PlanCheck['probe']['kind'], SiteAddress>> = {
  http: 'url',
  sql: 'connection',
  prometheus: 'prometheus',
};
const maxNamed = 5;

export const namesOf = (all: readonly { id: string }[]): string =>
  all
    .slice(0, maxNamed)
    .map(({ id }) => id)
    .join(', ') + (all.length > maxNamed ? ` (+${all.length - maxNamed})` : '');

/** `sites` includes the rehearsal site. */
export const probeFindings = (
  { checks = [], regression = [], invariants = [] }: ValidPlanFields,
  sites: readonly KnownSite[],
): PlanFinding[] =>
  Object.entries({ checks, regression, invariants }).flatMap(([part, asked]) =>
    asked.flatMap(({ id, probe: { kind } }, i) => {
      const field = addressFor[kind];
      const without = field === undefined ? [] : sites.filter(({ addresses }) => !addresses.includes(field));
      if (field === undefined || without.length === 0) return [];
      return [
        error(
          `/${part}/${i}/probe`,
          'address',
          msg('rollout.noProbe', { id, kind, field, sites: namesOf(without) }),
          msg(kind === 'sql' ? 'manual.enterConnection' : 'remedy.enterProbe'),
        ),
      ];
    }),
  );
