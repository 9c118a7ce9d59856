/** Says which record a stored row belongs to. Where possible the name is the record's audit stream. */
import { recordLayouts } from '@perennial/domain/generated/features';
import { memberOf } from '@perennial/domain/input/salvage';
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';

export type Swept = { _id: string; tenant: string };
export type Owner = { record: string; customer?: string };

export const collectionNamed = (rows: Collections, name: string): mongo.Collection<Swept> =>
  rows[name as keyof Collections] as unknown as mongo.Collection<Swept>;

const types: Record<string, string> = {
  ...Object.fromEntries(Object.entries(recordLayouts).map(([collection, { name }]) => [collection, name])),
  tickets: 'ticket',
  archive: 'ticket',
  events: 'ticket',
  jobs: 'ticket',
  replyDrafts: 'ticket',
  articles: 'article',
  revisions: 'article',
  searchArticles: 'article',
  approvals: 'approval',
  attachments: 'attachment',
  changeRecords: 'change',
  contracts: 'contract',
  migrations: 'migration',
  upgrades: 'upgrade',
};

export const ownerOf = (collection: string, row: Swept): Owner => {
  const text = (...path: string[]): string | undefined => {
    const value = path.reduce<unknown>(memberOf, row);
    return typeof value === 'string' && value !== '' ? value : undefined;
  };
  const ticket = collection === 'deliveries' ? text('ticket') : text('message', 'ticket');
  const id = text('no') ?? text('id') ?? text('record', 'no') ?? row._id.replace(`${row.tenant}/`, '');
  const type = text('register') ?? types[collection] ?? collection;
  const customer = type === 'customers' ? id : (text('customer') ?? text('record', 'customer'));
  return { record: ticket ? `ticket/${ticket}` : `${type}/${id}`, ...(customer && { customer }) };
};
