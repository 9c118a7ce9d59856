import type { Requirement, RequirementList } from '@perennial/client/client';
import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import { type Bilingual, requirementRisks } from '@perennial/domain/quality/requirement/rules';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { useQuery } from '@tanstack/react-query';
import { parseDocument, stringify } from 'yaml';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useLocale, useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { bind, type Json, listAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { commaList } from '../../../parts/form/codecs.ts';
import type { Codec, Field, Form, Values } from '../../../parts/form/fields.ts';
import { editable, isTranslated, textFields, translateField } from './bilingual.ts';

type Kind = Requirement['tests'][number]['kind'];

const optional = true;
const half = true;

/** Invalid YAML is sent as text, which the server refuses at this field. */
const yamlValue: Codec = {
  read: (value) => stringify(value).trimEnd(),
  write: (text) => {
    const parsed = parseDocument(text);
    return parsed.errors.length === 0 ? parsed.toJS() : text;
  },
};

const is =
  (...kinds: string[]) =>
  ({ kind = 'manual' }: Values): boolean =>
    kinds.includes(kind);

const useTestFields = (kinds: Kind[], language: keyof Bilingual): Field[] => {
  const [t, r, { customer }] = [useT(), useMessages(requirementMessages), useMe()];
  const kind: Field = {
    kind: 'pick',
    name: 'kind',
    label: r('kind'),
    choices: choicesOf(kinds, (one) => r(`kind.${one}`)),
    initially: 'manual',
  };
  return [
    ...(kinds.length > 1 ? [kind] : []),
    ...textFields(r, language, 'instruction', r('steps'), { when: is('manual') }),
    { kind: 'line', name: 'case', label: r('case'), hint: r('caseHint'), when: is('junit') },
    {
      kind: 'script',
      name: 'probe',
      label: r('probeSource'),
      placeholder: 'kind: sql\nquery: SELECT count(*) FROM lots',
      codec: yamlValue,
      when: is('probe'),
    },
    { kind: 'line', name: 'expect.equals', label: r('equals'), optional, when: is('probe') },
    { kind: 'number', name: 'expect.min', label: r('min'), optional, when: is('probe') },
    { kind: 'number', name: 'expect.max', label: r('max'), optional, when: is('probe') },
    ...textFields(r, language, 'expected', r('expected')),
    {
      kind: 'pick',
      name: 'role',
      label: r('role'),
      choices: choicesOf(performerRoles, (role) => t(`role.${role}`)),
      initially: customer ? 'customer' : 'engineer',
      when: is('manual'),
    },
    {
      kind: 'radios',
      name: 'writes',
      label: r('writes'),
      choices: choicesOf(['false', 'true'] as const, (one) => r(`writes.${one}`)),
      codec: { read: String, write: (text) => text === 'true' },
      optional: is('probe'),
      when: is('manual', 'probe'),
    },
    translateField(r),
  ];
};

/** Without the tests that the user may not write, which the server keeps. */
const draftOf = (old: Requirement, kinds: Kind[], language: keyof Bilingual): Json => {
  const { title, module, risk, tables, interfaces, customizations, regulation } = old;
  const tests = old.tests
    .filter(({ kind }) => kinds.includes(kind))
    .map((test) => ({
      ...test,
      instruction: editable(test.instruction, language),
      expected: editable(test.expected, language),
      translate: [test.instruction, test.expected].some(isTranslated),
    }));
  return {
    title: editable(title, language),
    translate: isTranslated(title),
    module,
    risk,
    tables,
    interfaces,
    customizations,
    regulation,
    tests,
  };
};

export const useRequirementForm = (modules: RequirementList['modules'], old?: Requirement): Form<Json> => {
  const [t, r, localized, { can, customer }] = [
    useT(),
    useMessages(requirementMessages),
    useLocalized(),
    useMe(),
  ];
  const language = useLocale() === 'en' ? 'en' : 'zh';
  const regulations =
    useQuery({
      queryKey: ['regulations', 'choices'],
      queryFn: async ({ signal }) => ({
        items: await fetchAllPages((page) => api.get('/v1/regulations', { query: { ...page }, signal })),
      }),
      enabled: !customer,
    }).data?.items ?? [];
  const kinds: Kind[] = customer
    ? ['manual']
    : can('product.write')
      ? ['manual', 'junit', 'probe']
      : ['manual', 'junit'];
  const choices = modules.map(({ id, name }) => ({ value: id, label: localized(name) }));
  if (old && !modules.some(({ id }) => id === old.module))
    choices.push({ value: old.module, label: old.module });
  const module = { name: 'module', label: r('module'), half } as const;
  const fields: Field[] = [
    { kind: 'line', name: 'key', label: r('key'), placeholder: 'URS-012', when: () => !old },
    ...textFields(r, language, 'title', r('title')),
    translateField(r),
    modules.length > 0 ? { ...module, kind: 'pick', choices } : { ...module, kind: 'line' },
    {
      kind: 'pick',
      name: 'risk',
      label: r('risk'),
      hint: r('riskHint'),
      choices: choicesOf(requirementRisks, (risk) => r(`risk.${risk}`)),
      half,
    },
    {
      kind: 'rows',
      name: 'tests',
      label: r('tests'),
      add: r('addTest'),
      columns: useTestFields(kinds, language),
      optional,
    },
    ...(['tables', 'interfaces', 'customizations'] as const).map(
      (name): Field => ({
        kind: 'line',
        name,
        label: r(name),
        hint: r('listHint'),
        codec: commaList,
        optional,
        half,
        when: () => !customer,
      }),
    ),
    {
      kind: 'pick',
      name: 'regulation',
      label: r('regulation'),
      choices: regulations.map(({ id, title }) => ({ value: id, label: localized(title) })),
      optional,
      half,
      when: () => regulations.length > 0,
    },
    {
      kind: 'entry',
      of: 'customers',
      name: 'customer',
      label: t('common.customer'),
      hint: r('customerHint'),
      optional,
      when: () => !old && !customer,
    },
    { kind: 'line', name: 'reason', label: t('common.reason'), when: () => old !== undefined },
  ];
  const form = bind(fields, old && draftOf(old, kinds, language));
  return {
    fields: form.fields,
    bodyOf: (values) => {
      const { translate: _, ...body } = form.bodyOf(values);
      const tests = listAt(body, 'tests').map(({ translate: __, ...test }) => test);
      // The server keeps an omitted field, so an emptied one must be sent.
      return { tables: [], interfaces: [], customizations: [], regulation: null, ...body, tests };
    },
  };
};
