import type { TicketRule } from '@perennial/client/client';
import { commaSeparated } from '@perennial/domain/desk/saved-reply/fill';
import { levels, ticketChannels, ticketTypes } from '@perennial/domain/desk/ticket/rules';
import { ruleLimits, ruleSubjects, ruleTriggers } from '@perennial/domain/desk/ticket-rule/rules';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind, valueAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { fieldChoices, typeChoices } from '../../../parts/form/custom-fields.ts';
import type { Codec, Field, Values } from '../../../parts/form/fields.ts';
import { Definitions } from './definitions.tsx';
import { requestTypesQuery, rulesQuery } from './queries.ts';
import { RulePreview } from './rule-preview.tsx';

const codec: Codec = { read: (value) => [value].flat().join(', '), write: commaSeparated };

const optionalHalf = (field: Field): Field => ({ optional: true, half: true, ...field });

const useConditionFields = (): Field[] => {
  const t = useT();
  const s = useMessages(automationPages);
  const { data: types = [] } = useQuery(requestTypesQuery);
  const custom: Field[] = [
    { kind: 'many', name: 'conditions.requestTypes', label: s('type.one'), choices: typeChoices(types) },
    { kind: 'pick', name: 'conditions.field.key', label: s('field.one'), choices: fieldChoices(types) },
    {
      kind: 'line',
      name: 'conditions.field.text',
      label: s('field.value'),
      optional: false,
      when: (values) => Boolean(values['conditions.field.key']),
    },
  ];
  const fields: Field[] = [
    { kind: 'line', name: 'conditions.keywords', label: s('rule.keywords'), hint: s('commas'), codec },
    { kind: 'line', name: 'conditions.tags', label: s('rule.hasTags'), hint: s('commas'), codec },
    {
      kind: 'many',
      name: 'conditions.types',
      label: s('type.handledAs'),
      choices: choicesOf(ticketTypes, (type) => t(`ticketType.${type}`)),
    },
    { kind: 'many', name: 'conditions.levels', label: t('common.level'), choices: choicesOf(levels) },
    { kind: 'entries', of: 'customers', name: 'conditions.customers', label: t('common.customer') },
    { kind: 'entries', of: 'modules', name: 'conditions.modules', label: t('common.module') },
    {
      kind: 'many',
      name: 'conditions.channels',
      label: t('common.channel'),
      choices: choicesOf(ticketChannels, (channel) => t(`channel.${channel}`)),
    },
    ...(types.length > 0 ? custom : []),
  ];
  return [
    ...fields.map(optionalHalf),
    { kind: 'flag', name: 'conditions.unassigned', label: s('rule.unassigned'), optional: true },
  ];
};

/** One line for each of the form's fields that the rule sets. */
const Summary = ({ rule, fields }: { rule: TicketRule; fields: readonly Field[] }) => {
  const s = useMessages(automationPages);
  const nameOf = useNameOf();
  const labelOf = (field: Field, value: string): string => {
    if ('of' in field) return nameOf(field.of, value) ?? value;
    return ('choices' in field && field.choices.find((one) => one.value === value)?.label) || value;
  };
  const lines = fields.flatMap((field) => {
    const value = valueAt(rule, field.name);
    if (!value) return [];
    if (value === true) return field.label;
    const labels = [value].flat().map((one) => labelOf(field, String(one)));
    return s('pair', { name: field.label, value: labels.join(' / ') });
  });
  return lines.length === 0 ? s('rule.always') : lines.map((line) => <div key={line}>{line}</div>);
};

export const TicketRules = () => {
  const t = useT();
  const s = useMessages(automationPages);
  const query = useQuery(rulesQuery);
  const conditions = useConditionFields();
  const triggerName = (kind: TicketRule['on'][number]): string => t(`ticketEvent.${kind}`);
  const actions: Field[] = [
    { kind: 'entry', of: 'people', assignable: true, name: 'actions.assignee', label: s('assignTo') },
    { kind: 'entry', of: 'groups', name: 'actions.group', label: s('transferTo') },
    { kind: 'line', name: 'actions.tags', label: s('addTags'), hint: s('commas'), codec },
    { kind: 'entries', of: 'people', name: 'actions.notify', label: s('notify') },
  ];
  const matching: Field[] = [
    {
      kind: 'pick',
      name: 'subject',
      label: s('rule.subject'),
      choices: choicesOf(ruleSubjects, (one) => s(`rule.subject.${one}`)),
      initially: 'event',
    },
    { kind: 'flag', name: 'wholeWords', label: s('rule.wholeWords'), initially: 'true', optional: true },
  ];
  const on: Field = {
    kind: 'many',
    name: 'on',
    label: s('rule.when'),
    choices: choicesOf(ruleTriggers, triggerName),
    initially: 'opened',
  };
  const preview = (values: Values): ReactNode => {
    const body = bind([on, ...conditions, ...matching], undefined).bodyOf(values);
    // The key discards a result when the conditions change.
    return <RulePreview key={JSON.stringify(body)} body={body} />;
  };
  const fields: Field[] = [
    on,
    { kind: 'heading', name: 'if', label: s('rule.if'), hint: s('rule.ifHint') },
    ...conditions,
    ...matching,
    { kind: 'slot', name: 'preview', label: '', render: preview },
    { kind: 'heading', name: 'then', label: s('rule.then') },
    ...actions.map(optionalHalf),
  ];
  return (
    <Definitions
      path="ticket-rules"
      query={query}
      fields={fields}
      intro={s('rule.intro', { max: ruleLimits.rules })}
      add={s('rule.add')}
      none={s('rule.none')}
      how={s('rule.noneHint')}
      columns={[
        [s('rule.when'), ({ on }) => on.map(triggerName).join(' / ')],
        [s('rule.if'), (rule) => <Summary rule={rule} fields={conditions} />],
        [s('rule.then'), (rule) => <Summary rule={rule} fields={actions} />],
      ]}
    />
  );
};
