import type { AddCommands } from '@perennial/cli-kit/cli';
import { printExample } from '@perennial/cli-kit/files/example';
import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { registerArgument } from './names.ts';

type Template = Record<string, string | number | boolean | string[]>;

/** One row each, with dotted names for nested fields. ASCII only, so that Excel opens them in any locale. */
const templates: Record<Exclude<RegisterName, 'sites'>, Template> = {
  'customers': {
    id: 'huadong',
    name: 'Huadong Medical',
    tier: 'standard',
    locale: 'zh-CN',
    'contacts.name': 'Qian Hong',
    'contacts.email': 'qian.hong@huadong.example',
    'contacts.phone': '021-5550100',
  },
  'modules': {
    id: 'maintenance',
    name: 'Plant maintenance',
    nameZh: '',
    core: false,
    ownerGroup: 'wms',
    'groupByClass.data': 'data',
  },
  'interfaces': {
    id: 'acme-wms',
    site: 'acme-shanghai',
    kind: 'WMS',
    name: 'Goods receipts',
    owner: 'Acme IT',
    lastChange: '2026-01-05 17:30',
    version: '2.1',
  },
  'changes': {
    id: 'chg-2026-001',
    site: 'acme-shanghai',
    module: 'inventory',
    what: 'Rebuilt the stock index',
    impact: 'Picking lists',
    at: '2026-01-05 17:30',
    by: 'Li Wei',
    source: 'CR-17',
  },
  'groups': { id: 'integration', name: 'Integration', lead: 'chen-jie', members: ['li-wei', 'wu-tao'] },
  'people': {
    id: 'zhang-san',
    name: 'Zhang San',
    roles: ['agent', 'engineer'],
    manager: 'chen-jie',
    groups: ['wms'],
    customer: '',
    locale: 'zh-CN',
    timeZone: defaultTimeZone,
    'contacts.email': 'zhang.san@vendor.example',
    'contacts.phone': '138-0000-0001',
    'contacts.wecom': 'zhangsan',
    'quietHours.from': '22:00',
    'quietHours.to': '07:00',
  },
  'rotas': {
    id: 'night',
    name: 'Night duty',
    timeZone: defaultTimeZone,
    people: ['li-wei', 'wu-tao'],
    startsOn: '2026-01-05',
    handover: '09:00',
    everyDays: 7,
  },
  'webhooks': {
    id: 'acme-hook',
    url: 'https://hooks.acme.example/perennial',
    customer: 'acme',
    active: false,
  },
  'freezes': {
    id: 'stocktaking',
    'name.zh': 'Stocktaking',
    'name.en': 'Stocktaking',
    customer: 'acme',
    site: 'acme-shanghai',
    'when.kind': 'span',
    'when.from': '2026-06-28',
    'when.to': '2026-06-30',
  },
  'version-plans': {
    id: 'acme-erp-8.5',
    customer: 'acme',
    site: 'acme-shanghai',
    product: 'erp',
    version: '8.5.0',
    on: '2026-09-30',
  },
  'synonyms': { id: 'dhr', terms: ['DHR', 'device history record', 'batch record'], active: true },
  'alert-severities': { id: 'urgent', values: ['sev1', 'disaster'], level: 'P1' },
};

/** No value has a comma or a quote. */
const csvOf = (template: Template): string =>
  `${Object.keys(template).join(',')}\n${Object.values(template)
    .map((value) => [value].flat().join(';'))
    .join(',')}\n`;

const rowOf = (template: Template): object => {
  const row: Record<string, unknown> = {};
  for (const [column, value] of Object.entries(template)) {
    const [field = '', member] = column.split('.');
    if (value !== '') row[field] = member === undefined ? value : { ...Object(row[field]), [member]: value };
  }
  return row;
};

export const addRegisterExample: AddCommands = (register, cli) => {
  register
    .command('example')
    .addArgument(
      registerArgument()
        .argOptional()
        .default('sites' as const),
    )
    .action((name) => {
      if (name === 'sites') return printExample(cli, 'sites.yaml');
      cli.out(
        cli.flags.json ? `${JSON.stringify([rowOf(templates[name])], null, 2)}\n` : csvOf(templates[name]),
      );
    });
};
