/** Maintains the customer's change record throughout a site upgrade. */

import { siteRow } from '@perennial/domain/customers/register/site';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { contentOfUpgrade } from '@perennial/domain/delivery/upgrade/run/change';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { stepsAfterSite } from '@perennial/domain/delivery/upgrade/site/change';
import {
  type SiteEvent,
  type SiteEventKind,
  type SiteUpgrade,
  siteOutcomes,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { registerKey } from '../../customers/register/references.ts';
import type { Flushing } from '../../platform/flow/flush.ts';
import type { StoredText } from '../../platform/flow/port.ts';
import { insertChange } from '../change/insert.ts';
import { writeStep } from '../change/write-step.ts';
import { siteKey } from './row.ts';

/** Whether these events start work that needs a change record, unless one is open. */
export const mayNeedEntry = ({ wave, rollback }: SiteUpgrade, events: readonly SiteEvent[]): boolean =>
  wave > 0 &&
  events.some(
    ({ kind }) =>
      kind === 'begun' ||
      kind === 'retried' ||
      (kind === 'rollback-called' && rollback?.fromService === true),
  );

const calls: readonly string[] = ['begun', 'retried', 'rollback-called'] satisfies SiteEventKind[];
const ends: readonly string[] = siteOutcomes;

/** Events that can advance the change record; others skip the lookup. The drain is the first change to a site. */
const isFollowed = ({ kind, data }: FlowEvent<string>): boolean =>
  calls.includes(kind) || ends.includes(kind) || (kind === 'stage-entered' && data.stage === 'drain');

export type Affected = Pick<ChangeRecord, 'modules' | 'items'>;

/** What an upgrade of a product touches there: the modules in use, and the interfaces, servers, settings and customizations. */
export const affectedAt = async (
  { registers }: Collections,
  { tenant, site: id }: Pick<SiteUpgrade, 'tenant' | 'site'>,
  product: string,
): Promise<Affected> => {
  const [stored, interfaces] = await Promise.all([
    registers.findOne({ _id: registerKey(tenant, 'sites', id) }),
    registers.find({ tenant, register: 'interfaces', site: id }).toArray(),
  ]);
  // The site was removed meanwhile. The change is still recorded.
  if (!stored) return { modules: [], items: [] };
  const { modules, items = [], customizations = [] } = siteRow.parse(stored.row);
  const own = customizations.filter((one) => one.product === product);
  return { modules, items: [...interfaces, ...items, ...own].map((one) => one.id) };
};

export type Numbered = { plan: StoredText<UpgradePlan>; no: string; affected: Affected };

const entryOf = (
  { tenant, customer, site, upgrade, planHash, rollback }: SiteUpgrade,
  run: UpgradeRecord,
  { no, plan: { plan }, affected }: Numbered,
  at: number,
): ChangeRecord => {
  const isItsOwn = (one: UpgradeRecord['approvals'][number]): boolean =>
    one.gate === 'plan' && one.state === 'executing' && one.planHash === planHash;
  const approval = rollback?.approval ?? run.approvals.findLast(isItsOwn)?.no;
  return {
    ...contentOfUpgrade({ ...run, no: upgrade }, plan, { ...affected, sites: [site] }, true),
    tenant,
    no,
    customer,
    state: 'approved',
    author: run.author,
    checks: [],
    ...(approval === undefined ? {} : { approval }),
    openedAt: at,
    updatedAt: at,
    rev: 1,
  };
};

/** `next`: used to create a change record if none is open. `plan` is passed once the site is done. */
export const noteChange = async (
  rows: Collections,
  { session, missing, isNewest }: Flushing,
  record: SiteUpgrade,
  at: number,
  next: Numbered | undefined,
  plan: UpgradePlan | undefined,
): Promise<void> => {
  const { tenant, upgrade, site, wave, workflow } = record;
  if (wave === 0 || !isNewest || !missing.some(isFollowed)) return;
  const run = await rows.upgrades.findOne({ _id: tenantKey(tenant, upgrade) }, { session });
  if (!run) return;
  const cause = { tenant, actor: systemActor, requestId: workflow.id };
  const of = siteKey(tenant, upgrade, site);
  const entries = await rows.changeRecords.find({ of }, { session }).toArray();
  let row = entries.find(({ record: { endedAt } }) => endedAt === undefined);
  if (!row && next)
    row = await insertChange(rows, session, cause, entryOf(record, run.record, next, at), { of });
  if (!row) return;
  for (const step of stepsAfterSite(row.record, record, run.record.author, plan))
    row = await writeStep(rows, session, cause, row, {
      step,
      id: `${site}/${record.rev}/${step.name}`,
      at,
    });
};
