import type { RecordLayout } from '@perennial/domain/platform/record/layout';

/** The record is in the field that has its type's name. Its indexed fields are repeated beside it. */
export type RecordRow = {
  /** `{tenant}/{id}` */
  _id: string;
  tenant: string;
  customer?: string;
  isOpen: boolean;
  [field: string]: unknown;
};

export const sortPathOf = ({ name, sortBy = 'openedAt' }: RecordLayout): string => `${name}.${sortBy}`;

export const indexesOf = (type: RecordLayout): [Record<string, 1>][] => [
  [{ tenant: 1, [sortPathOf(type)]: 1, _id: 1 }],
  ...[...(type.indexes ?? []), ...(type.customerPath ? ['customer'] : [])].map(
    (field): [Record<string, 1>] => [{ tenant: 1, [field]: 1 }],
  ),
  // Sorted like the first, which the planner would otherwise prefer for one customer's list.
  [{ tenant: 1, [`${type.name}.${type.customerPath ?? 'customer'}`]: 1, [sortPathOf(type)]: 1, _id: 1 }],
  [{ isOpen: 1 }],
];
