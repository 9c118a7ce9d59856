/** What a rollback inside the window discards. Users are offline, but a writer that was not held may have added to it. */
import { lostParts } from '@perennial/domain/delivery/upgrade/loss/count';
import type { TableLoss } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { msg, type Text } from '@perennial/messages/message';
import { clipText } from '../../platform/flow/capped.ts';
import type { OpenSite } from './at-site.ts';
import { rowsFor } from './compare-data.ts';
import type { SiteDeps } from './deps.ts';
import { expectationOf } from './expectation.ts';
import { readChanges } from './read-changes.ts';

/** The count adds to the downtime, and a copy is late after a minute at the earliest. */
const countMs = 20_000;
const maxTables = 10;

const hasOtherRows = ({ counts }: TableLoss): boolean =>
  !counts || counts.added + counts.changed + counts.deleted > 0;

/** Empty for a rehearsal, and after users were back: that loss has been counted and signed. */
export const changesInWindow = async (deps: SiteDeps, site: OpenSite): Promise<Text[]> => {
  const { plan, record, coverage } = site;
  if (plan.version === 1 || record.wave === 0 || record.rollback?.guard || record.rollback?.fromService)
    return [];
  const reading = await deps.store.siteUpgrades.readings.get(record, 'before');
  if (!reading) return [];
  const endsAt = Date.now() + Math.min(countMs, site.leftMs() / 4);
  const leftMs = (): number => Math.max(1, Math.floor(endsAt - Date.now()));
  const rows = rowsFor(await expectationOf(deps, site, 'upgrade'));
  const { changes } = await readChanges({ ...site, leftMs }, { earlier: { name: 'before', reading }, rows });
  const tables = lostParts(changes.databases, { coverage, data: plan.data }, undefined).tables.filter(
    hasOtherRows,
  );
  const moreTables = Math.max(0, tables.length - maxTables);
  const lines = lossLines({
    tables: tables.slice(0, maxTables),
    moreTables,
    files: changes.files,
    unknown: [],
  });
  if (changes.failures.length > 0) lines.push(msg('copy.notCounted'));
  return lines.length > 0 ? [msg('copy.holdsChanges'), ...lines.map(clipText)] : [];
};
