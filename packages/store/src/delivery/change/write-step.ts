/** One step of a change in somebody's transaction: the record, its event, and what tickets show of it. */

import { changeRow, customerRow } from '@perennial/domain/customers/register/schema';
import { applyStep } from '@perennial/domain/delivery/change/machine';
import type { ChangeRecord, ChangeStep } from '@perennial/domain/delivery/change/rules';
import { label } from '@perennial/messages/labels';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { changesOf } from '../../customers/register/changes-of.ts';
import { registerKey } from '../../customers/register/references.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Cause, entryOf } from '../../platform/audit/entry.ts';
import { type ChangeRow, rowOf } from './row.ts';

/** How many ids of steps are kept: a repeat comes soon, or never. */
const remembered = 32;

/** In the customer's language, because an entry of the register has one text for all readers. */
const titleAfterRollback = async (
  rows: Collections,
  session: Session,
  { tenant, customer = '', title }: ChangeRecord,
): Promise<string> => {
  const found = await rows.registers.findOne(
    { _id: registerKey(tenant, 'customers', customer) },
    { session },
  );
  const locale = found ? customerRow.parse(found.row).locale : 'zh-CN';
  return `${title} · ${label(locale, 'changeState', 'rolled-back')}`;
};

/** The entries that tickets at the sites show as their last change. */
const noteAtSites = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  record: ChangeRecord,
  at: number,
): Promise<void> => {
  const { tenant, no, title, impact, modules, executor, author, state } = record;
  const [module, ...others] = modules;
  const what = state === 'rolled-back' ? await titleAfterRollback(rows, session, record) : title;
  for (const [i, site] of record.sites.entries()) {
    const row = changeRow.parse({
      id: `${no.toLowerCase()}${record.sites.length === 1 ? '' : `-${i + 1}`}`,
      site,
      ...(module === undefined || others.length > 0 ? {} : { module }),
      what,
      impact,
      at: new Date(at).toISOString(),
      by: (executor ?? author).name,
      source: no,
    });
    const customer = record.customer === undefined ? {} : { customer: record.customer };
    const { id } = row;
    const _id = registerKey(tenant, 'changes', id);
    await rows.registers.insertOne(
      { _id, tenant, register: 'changes', id, ...customer, site, row, rev: 1 },
      { session },
    );
    const noted = { type: 'changes', id, ...customer, action: 'register.created', at, record: row };
    await appendAudit(rows, session, [entryOf(cause, { ...noted, changes: changesOf(undefined, row) })]);
  }
};

/** The step is known to be allowed. `atSites`: tickets there show its end as their last change; default true. */
export const writeStep = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  old: ChangeRow,
  {
    step,
    id,
    at,
    reason,
    atSites = true,
  }: { step: ChangeStep; id: string; at: number; reason?: string | undefined; atSites?: boolean },
): Promise<ChangeRow> => {
  const record = applyStep(old.record, step, cause.actor.id, at);
  const next = rowOf(record, { ...old, steps: [...old.steps, id].slice(-remembered) });
  await rows.changeRecords.replaceOne({ _id: old._id }, next, { session });
  const changes = changesOf(old.record, record);
  const noted = {
    type: 'change',
    id: record.no,
    customer: record.customer,
    at,
    rev: record.rev,
    changes,
    reason,
  };
  await appendAudit(rows, session, [entryOf(cause, { ...noted, action: `change.${step.name}`, record })]);
  if (atSites && (step.name === 'close' || step.name === 'rollback'))
    await noteAtSites(rows, session, cause, record, at);
  return next;
};
