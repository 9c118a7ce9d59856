/** Whether every site is in a wave, and every wave has sites. */

import { msg } from '@perennial/messages/message';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { divide } from '../waves/rules.ts';
import type { KnownSite, PlanFinding } from './facts.ts';
import { error } from './find.ts';

/** Maximum number of sites named in the message. */
const shown = 5;

export const waveFindings = ({ waves }: ValidPlanFields, chosen: readonly KnownSite[]): PlanFinding[] => {
  if (chosen.length === 0)
    return [error('/select', 'nobody', msg('rollout.noSites'), msg('remedy.selectSites'))];
  if (!waves) return [];
  const { left, empty } = divide(chosen, waves);
  const more = left.length > shown ? ' …' : '';
  return [
    ...empty.map((i) =>
      error(`/waves/${i}/take`, 'empty', msg('rollout.emptyWave'), msg('remedy.emptyWave')),
    ),
    ...(left.length === 0
      ? []
      : [
          error(
            '/waves',
            'left',
            msg('rollout.sitesLeft', {
              count: left.length,
              sites: `${left.slice(0, shown).join(', ')}${more}`,
            }),
            msg('remedy.restWave'),
          ),
        ]),
  ];
};
