/** The button and form of each step of a problem. It is absent where the user or the state does not allow the step. */
import type { ProblemRecord } from '@perennial/client/client';
import { problemMessages, problemPages } from '@perennial/features/prevention/problem/messages';
import {
  causeCategories,
  mayTake,
  problemActionKinds,
  stepNeeds,
} from '@perennial/features/prevention/problem/rules';
import { postDynamicForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Codec, type Field, type FieldOf, linesOf, rowsOf } from '../../../parts/form/fields.ts';
import { ticketNumbers } from './parts.tsx';

type Name = keyof typeof stepNeeds;

const lines: Codec = {
  read: (value) => (Array.isArray(value) ? value.join('\n') : ''),
  write: (text) => linesOf(text).filter((line) => line.trim() !== ''),
};

/** `from` is what the form starts with. */
type StepForms = {
  [Step in Name]: {
    fields: FieldOf<`/v1/problems/{no}/${Step}`>[];
    from?: object | undefined;
    intro?: string;
    submit?: string;
  };
};

const useForms = ({ title, owner, workaround, statement, cause, incidents }: ProblemRecord): StepForms => {
  const nameOf = useNameOf();
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const language = useLocale();
  const reason = { kind: 'text', name: 'reason', label: s('reason') } as const;
  const person = { kind: 'entry', of: 'people', name: 'owner', label: s('owner') } as const;
  const choices = choicesOf(causeCategories, (one) => p(`category.${one}`));
  const category = { kind: 'pick', name: 'category', label: s('category'), choices } as const;
  const contracts = [...new Set(incidents.map(({ contract }) => contract))];
  return {
    'accept': { fields: [person] },
    'dismiss': { fields: [reason] },
    'close': { fields: [reason] },
    'reopen': { fields: [reason] },
    'resolve': {
      intro: s('resolveIntro'),
      from: { observeDays: 30 },
      fields: [{ kind: 'number', name: 'observeDays', label: s('observeDays') }],
    },
    'edit': {
      from: { title, owner, workaround, statement },
      fields: [
        { kind: 'line', name: 'title', label: s('name') },
        { ...person, optional: !owner },
        { kind: 'text', name: 'workaround', label: p('workaround'), optional: !workaround },
        {
          kind: 'text',
          name: 'statement',
          label: p('statement'),
          hint: s('statementHint'),
          optional: !statement,
        },
      ],
    },
    'link': {
      fields: [
        { kind: 'line', name: 'tickets', label: s('tickets'), hint: s('ticketsHint'), codec: ticketNumbers },
      ],
    },
    'unlink': {
      fields: [
        {
          kind: 'pick',
          name: 'ticket',
          label: s('ticket'),
          choices: choicesOf(incidents.map(({ no }) => no)),
        },
        reason,
      ],
    },
    'note': {
      fields: [
        { kind: 'instant', name: 'at', label: s('time') },
        { kind: 'text', name: 'text', label: s('event') },
      ],
    },
    'cause': {
      from: cause,
      fields: [
        {
          kind: 'text',
          name: 'whys',
          label: s('whys'),
          hint: s('whysHint'),
          codec: lines,
          optional: ({ factors = '' }) => rowsOf(factors).length > 0,
        },
        {
          kind: 'rows',
          name: 'factors',
          label: s('factors'),
          add: s('addFactor'),
          optional: true,
          columns: [
            { ...category, half: true },
            { kind: 'line', name: 'text', label: s('factor'), half: true },
          ],
        },
        category,
        { kind: 'text', name: 'summary', label: p('rootCause') },
      ],
    },
    'known-error': {
      intro: s('knownErrorIntro'),
      submit: s('submit'),
      from: { title, workaround, language, visibility: 'public' },
      fields: [
        { kind: 'line', name: 'title', label: s('name') },
        { kind: 'text', name: 'symptoms', label: p('symptoms') },
        { kind: 'text', name: 'workaround', label: p('workaround') },
        {
          kind: 'choice',
          name: 'visibility',
          label: s('visibility'),
          choices: choicesOf(['public', 'internal'] as const, (one) => s(`visibility.${one}`)),
        },
      ],
    },
    'action': {
      from: { kind: 'corrective', owner },
      fields: [
        {
          kind: 'choice',
          name: 'kind',
          label: s('kind'),
          choices: choicesOf(problemActionKinds, (one) => p(`action.${one}`)),
        },
        { kind: 'line', name: 'what', label: s('what'), hint: s('whatHint') },
        { ...person, half: true },
        { kind: 'date', name: 'dueOn', label: s('due'), half: true },
        {
          kind: 'pick',
          name: 'contract',
          label: s('contract'),
          choices: choicesOf(contracts, (id) => nameOf('contracts', id) ?? id),
          when: () => contracts.length > 1,
        },
      ],
    },
  };
};

export const Step = ({ problem, name, primary }: { problem: ProblemRecord; name: Name; primary?: true }) => {
  const s = useMessages(problemPages);
  const { can } = useMe();
  const { fields, from, ...texts } = useForms(problem)[name];
  if (!can('problem.write') || !mayTake(stepNeeds[name], problem.state)) return null;
  return (
    <DialogButton
      {...texts}
      variant={primary ? 'filled' : 'default'}
      label={s(`step.${name}`)}
      form={bind<Field>(fields, from)}
      edits={`problem/${problem.no}`}
      send={(body, _key, ifMatch) =>
        postDynamicForm(`/v1/problems/{no}/${name}`, { ifMatch, params: { no: problem.no }, body })
      }
      changes={['problems']}
    />
  );
};
