/** An upgrade that has ended takes no command any more; its sites do, each by itself. */

import type { UpgradeEnvelope } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import { messageOf, msg } from '@perennial/messages/message';
import type { IntakeDeps } from '../../../api-deps.ts';
import { upgradeDeps } from './find.ts';
import { refuseBusyAt, refused } from './newest.ts';

/** Faults that are named; the sites of the others still have the new version. */
const most = 20;

const faultOf = (site: string, reason: unknown): FieldFault => {
  if (!(reason instanceof DomainError) || reason.code !== 'upgrade.refused') throw reason;
  return {
    path: '',
    code: reason.details.errors?.[0]?.code ?? reason.code,
    ...msg('list.labelled', { name: site, cause: reason.text }),
  };
};

/** Somebody has asked for it before: sites have gone back, or are on their way. */
const isBack = ({ waves }: UpgradeRecord, wave: number | undefined): boolean =>
  waves.some(({ number, sites }) => (wave ?? number) === number && sites.open + sites['rolled-back'] > 0);

/**
 * Brings back `sites`, which have the new version, those of the last wave first. Asked again, it goes on with those that are still there.
 * @throws DomainError `upgrade.refused` naming each site that does not go back; the others do
 */
export const takeBack = async (
  deps: IntakeDeps,
  run: UpgradeRecord,
  sites: readonly SiteUpgrade[],
  { id, body: { wave, ...body }, ...head }: UpgradeEnvelope<'rollback'>,
): Promise<void> => {
  if (sites.length === 0 && !isBack(run, wave)) throw refused('site.none', msg('upgrade.nothingToRollBack'));
  const faults: FieldFault[] = [];
  const waves = [...Map.groupBy(sites, (site) => site.wave)].toSorted(([a], [b]) => b - a);
  for (const [, ones] of waves) {
    const answers = await Promise.allSettled(
      ones.map(async (record) => {
        await refuseBusyAt(deps.store, record);
        const command = { ...head, id: `${id}/${record.site}`, body, target: identityOf(record) } as const;
        await upgradeDeps(deps).commandSite({ record, isFree: true }, command);
      }),
    );
    for (const [i, answer] of answers.entries())
      if (answer.status === 'rejected') faults.push(faultOf(ones[i]?.site ?? '', answer.reason));
  }
  if (faults.length === 0) return;
  const errors = faults.slice(0, most);
  throw new DomainError(
    'upgrade.refused',
    msg('list.sentences', { sentences: errors.map((fault) => messageOf(fault)) }),
    {
      errors,
    },
  );
};
