import type { RequestType } from '@perennial/domain/desk/request-type/rules';
import type { TicketRule } from '@perennial/domain/desk/ticket-rule/rules';
import {
  labelsOf,
  pageAt,
  type RecordType,
  type StoredRecord,
} from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';

/** A console page with its URL search parameters. */
export type SavedView = StoredRecord & {
  no: string;
  name: string;
  path: string;
  search: Record<string, string | number | boolean | string[]>;
  owner: string;
  shared: boolean;
  active: boolean;
};

export const emptiedView = (view: SavedView): SavedView => ({ ...view, name: '', search: {}, active: false });

const common = {
  idField: 'no',
  fields: { name: { kind: 'text', max: 60 } },
  title: 'name',
  isOpen: ({ active }: { active: boolean }): boolean => active,
} as const;

export const requestType: RecordType<RequestType & StoredRecord> = {
  ...common,
  name: 'request-type',
  path: 'request-types',
  prefix: 'RT-',
  page: pageAt('/saved-replies?tab=types&no=', 'name'),
  permissions: { read: 'saved-reply.read', write: 'automation.write' },
  labels: labelsOf('request-type', en, zhCN),
};

export const ticketRule: RecordType<TicketRule & StoredRecord> = {
  ...common,
  name: 'ticket-rule',
  path: 'ticket-rules',
  prefix: 'RULE-',
  page: pageAt('/saved-replies?tab=rules&no=', 'name'),
  permissions: { read: 'saved-reply.read', write: 'automation.write' },
  labels: labelsOf('ticket-rule', en, zhCN),
  ownership: {
    owners: ({ actions: { assignee, notify = [] } }) => [assignee, ...notify],
    reassigned: (rule, to, from) => {
      const { assignee, notify } = rule.actions;
      const replace = (id: string): string => (id === from ? to : id);
      const people = {
        assignee: assignee && replace(assignee),
        notify: notify && [...new Set(notify.map(replace))],
      };
      return { ...rule, actions: { ...rule.actions, ...people } };
    },
  },
};

const savedView: RecordType<SavedView> = {
  ...common,
  name: 'saved-view',
  path: 'saved-views',
  prefix: 'VIEW-',
  indexes: ['owner'],
  unique: ['owner', 'name'],
  // Views are private. Their own routes list them by owner; code that serves every record type must not.
  permissions: { read: 'security.read', write: 'session.own' },
  labels: labelsOf('saved-view', en, zhCN),
  erasure: {
    without: (view, person) =>
      view.active && !view.shared && view.owner === person ? emptiedView(view) : view,
  },
};

export const records = { requestTypes: requestType, ticketRules: ticketRule, savedViews: savedView };
