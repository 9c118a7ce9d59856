/** Whether every check can be asked at every site: found out in a window, it would turn each of them back. */

import { msg } from '@perennial/messages/message';
import type { Probe } from '../plan/rules.ts';
import type { SoundFields } from '../plan/sound-fields.ts';
import type { KnownSite, PlanFinding, SiteAddress } from './facts.ts';
import { error } from './find.ts';

/** What the register has to say of a site for each kind; a command is run by its target, a webhook names its own address. */
const needed: Partial<Record<Probe['kind'], SiteAddress>> = {
  http: 'url',
  sql: 'connection',
  prometheus: 'prometheus',
};
const most = 5;

const namesOf = (sites: readonly KnownSite[]): string =>
  sites
    .slice(0, most)
    .map(({ id }) => id)
    .join(', ') + (sites.length > most ? ` (+${sites.length - most})` : '');

/** `sites`: all that are upgraded, and the one of the rehearsal. */
export const probeFindings = (
  { checks = [], regression = [], invariants = [] }: SoundFields,
  sites: readonly KnownSite[],
): PlanFinding[] =>
  Object.entries({ checks, regression, invariants }).flatMap(([part, asked]) =>
    asked.flatMap(({ id, probe: { kind } }, i) => {
      const field = needed[kind];
      const without = field === undefined ? [] : sites.filter(({ addresses }) => !addresses.includes(field));
      if (field === undefined || without.length === 0) return [];
      return [
        error(
          `/${part}/${i}/probe`,
          'address',
          msg('rollout.noProbe', { id, kind, field, sites: namesOf(without) }),
          msg('remedy.enterProbe'),
        ),
      ];
    }),
  );
