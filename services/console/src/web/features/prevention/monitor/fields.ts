/** The form of a monitor. */

import { levels } from '@perennial/domain/desk/ticket/rules';
import { interfaceMeasures } from '@perennial/domain/prevention/availability/rules';
import { probeKinds } from '@perennial/domain/prevention/probe/rules';
import type { Choice, Codec, Field, Values } from '../../../parts/form/fields.ts';
import { type MonitorT, measureName } from './messages.ts';

const seconds: Codec = {
  read: (ms) => String(Number(ms) / 1_000),
  write: (text) => Math.round(Number(text) * 1_000),
};
const commas: Codec = {
  read: (ids) => [ids].flat().join(', '),
  write: (text) => text.split(/[\s,，、]+/).filter(Boolean),
};
const statuses: Codec = {
  read: commas.read,
  write: (text) => {
    const codes = [commas.write(text)].flat().map(Number);
    return codes.length === 1 ? codes[0] : codes;
  },
};
const yesOrNo: Codec = { read: String, write: (text) => text === 'true' };

const is =
  (...kinds: string[]) =>
  (values: Values): boolean =>
    kinds.includes(values['probe.how'] ?? '');

const probeFields = (s: MonitorT, kinds: readonly string[]): Field[] => [
  {
    kind: 'pick',
    name: 'probe.how',
    label: s('type'),
    initially: kinds[0],
    choices: kinds.map((kind) => ({ value: kind, label: s('kind', { kind }) })),
  },
  {
    kind: 'line',
    name: 'probe.url',
    label: s('url'),
    hint: s('urlHint'),
    placeholder: 'site:/health',
    when: is('http'),
  },
  {
    kind: 'line',
    name: 'probe.expectStatus',
    codec: statuses,
    label: s('expectStatus'),
    placeholder: '200',
    optional: true,
    half: true,
    when: is('http'),
  },
  {
    kind: 'line',
    name: 'probe.expectText',
    label: s('expectText'),
    optional: true,
    half: true,
    when: is('http'),
  },
  {
    kind: 'text',
    name: 'probe.ca',
    label: s('ca'),
    hint: s('caHint'),
    optional: true,
    when: (values) => is('http')(values) && !String(values['probe.url']).startsWith('http:'),
  },
  { kind: 'line', name: 'probe.host', label: s('host'), hint: s('hostHint'), when: is('tcp', 'certificate') },
  { kind: 'number', name: 'probe.port', label: s('port'), when: is('tcp', 'certificate') },
  { kind: 'text', name: 'probe.query', label: s('query'), hint: s('queryHint'), when: is('sql', 'promql') },
  { kind: 'line', name: 'probe.path', label: s('diskPath'), hint: s('diskHint'), when: is('disk') },
  { kind: 'source', name: 'probe.script', label: s('script'), when: is('command') },
  { kind: 'number', name: 'everyMs', label: s('every'), codec: seconds, initially: '60', half: true },
  {
    kind: 'number',
    name: 'probe.timeoutMs',
    label: s('timeout'),
    codec: seconds,
    initially: '10',
    half: true,
    when: is(...probeKinds),
  },
  {
    kind: 'number',
    name: 'probe.graceMs',
    label: s('grace'),
    codec: seconds,
    initially: '60',
    half: true,
    when: is('heartbeat'),
  },
];

const thresholdFields = (s: MonitorT): Field[] =>
  (['above', 'below', 'slower'] as const).flatMap((side) =>
    ['degraded', 'down'].map(
      (state): Field => ({
        kind: 'number',
        optional: true,
        half: true,
        label: s(side, { state }),
        name: `${state}.${side === 'slower' ? 'slowerThanMs' : side}`,
        when:
          side === 'slower'
            ? is(...probeKinds)
            : is('certificate', 'sql', 'promql', 'disk', 'command', 'heartbeat'),
      }),
    ),
  );

export type InterfaceChoices = { interfaces: Choice[]; calendars: Choice[] };

const interfaceFields = (s: MonitorT, { interfaces, calendars }: InterfaceChoices): Field[] => [
  { kind: 'pick', name: 'interface.id', label: s('interface'), choices: interfaces, half: true },
  {
    kind: 'pick',
    name: 'interface.measure',
    label: s('measured'),
    half: true,
    choices: interfaceMeasures.map((value) => ({ value, label: measureName(s, value) })),
  },
  {
    kind: 'pick',
    name: 'interface.calendar',
    label: s('calendar'),
    hint: s('calendarHint'),
    choices: calendars,
    optional: true,
  },
];

export const monitorFields = (s: MonitorT, ofInterface: InterfaceChoices | undefined): Field[] => [
  ...(ofInterface ? interfaceFields(s, ofInterface) : []),
  ...probeFields(s, ofInterface ? ['sql', 'promql', 'command', 'heartbeat'] : [...probeKinds, 'heartbeat']),
  { kind: 'heading', name: 'thresholds', label: s('thresholds') },
  ...thresholdFields(s),
  { kind: 'number', name: 'failAfter', label: s('failAfter'), optional: true, half: true },
  { kind: 'number', name: 'recoverAfter', label: s('recoverAfter'), optional: true, half: true },
  { kind: 'heading', name: 'onFailure', label: s('onFailure') },
  {
    kind: 'pick',
    name: 'availability',
    label: s('counts'),
    hint: s('countsHint'),
    codec: yesOrNo,
    optional: true,
    choices: [
      { value: 'true', label: s('yes') },
      { value: 'false', label: s('no') },
    ],
  },
  {
    kind: 'pick',
    name: 'level',
    label: s('level'),
    hint: s('levelHint'),
    optional: true,
    choices: [...levels.map((value) => ({ value, label: value })), { value: 'none', label: s('levelNone') }],
  },
  { kind: 'entry', of: 'modules', name: 'module', label: s('module'), optional: true },
  {
    kind: 'line',
    name: 'dependsOn',
    label: s('dependsOn'),
    hint: s('dependsOnHint'),
    codec: commas,
    optional: true,
  },
  { kind: 'flag', name: 'enabled', label: s('enabled'), initially: 'true' },
];
