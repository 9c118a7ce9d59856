import { Text } from '@mantine/core';
import type { RevalidationDetail } from '@perennial/client/client';
import { packMessages, packPages } from '@perennial/features/quality/revalidation/messages';
import { validationMessages } from '@perennial/messages/quality/validation';
import { postForm } from '../../../api/client.ts';
import { useLocalized, useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, given, linesOf } from '../../../parts/form/fields.ts';

export type Props = { of: RevalidationDetail };
export type Test = RevalidationDetail['tests'][number];

const changes = ['revalidations'];

/** These only add to a pack, so testers who work at the same time do not conflict. */
const requestOf = <B extends object>(no: string, body: B) => ({ params: { no }, body, ifMatch: undefined });

const useEditionWarning = ({ state }: RevalidationDetail): Field[] => {
  const s = useMessages(packPages);
  return state === 'open' ? [] : [{ kind: 'note', name: 'edition', label: s('newEdition'), warns: true }];
};

export const ReportResult = ({ of, test }: Props & { test: Test }) => {
  const [r, s, v] = [useMessages(packMessages), useMessages(packPages), useMessages(validationMessages)];
  const localized = useLocalized();
  const { no, version } = of;
  const isRepeat = test.runs.length > 0;
  const fields: Field[] = [
    ...useEditionWarning(of),
    { kind: 'note', name: 'kept', label: s('reportAgain.about'), when: () => isRepeat },
    {
      kind: 'radios',
      name: 'verdict',
      label: v('result'),
      choices: choicesOf(['passed', 'failed'] as const, (one) => v(one)),
    },
    { kind: 'text', name: 'observed', label: v('observed'), hint: s('observed.hint') },
    {
      kind: 'line',
      name: 'testSystem',
      label: s('testSystem'),
      optional: !test.writes,
      hint: test.writes ? s('testSystem.required', { version }) : s('testSystem.optional'),
    },
    { kind: 'files', name: 'attachments', label: r('evidence'), optional: true },
  ];
  return (
    <DialogButton
      label={s(isRepeat ? 'reportAgain' : 'report')}
      title={test.id}
      submit={s('report')}
      variant={test.result === 'passed' ? 'default' : 'filled'}
      draftName={`${no} ${test.id}`}
      intro={
        <Text span size="sm" translate="no">
          {localized(test.method)}
          <br />
          {r('labelled', { label: v('expected'), text: localized(test.expected) })}
        </Text>
      }
      form={{
        fields,
        bodyOf: (values) => ({
          test: test.id,
          ...given(values, 'verdict', 'observed', 'testSystem'),
          attachments: linesOf(values.attachments),
        }),
      }}
      send={(body) => postForm('/v1/revalidations/{no}/results', requestOf(no, body))}
      changes={changes}
    />
  );
};

export const RecordOutcome = ({ of, deviations }: Props & { deviations: string[] }) => {
  const [s, v] = [useMessages(packPages), useMessages(validationMessages)];
  const fields: Field[] = [
    ...useEditionWarning(of),
    { kind: 'text', name: 'outcome', label: v('outcome'), hint: s('resolve.hint') },
  ];
  return (
    <DialogButton
      label={s(deviations.length > 1 ? 'resolveAll' : 'resolve')}
      draftName={deviations[0]}
      form={{ fields, bodyOf: (values) => ({ deviations, ...given(values, 'outcome') }) }}
      send={(body) => postForm('/v1/revalidations/{no}/outcomes', requestOf(of.no, body))}
      changes={changes}
    />
  );
};

export const RepeatProbes = ({ of }: Props) => {
  const s = useMessages(packPages);
  return (
    <DialogButton
      label={s('repeat')}
      intro={s('repeat.about')}
      form={{ fields: useEditionWarning(of), bodyOf: () => ({}) }}
      send={(body) => postForm('/v1/revalidations/{no}/repeat', requestOf(of.no, body))}
      changes={changes}
    />
  );
};

export const Submit = ({ of: { no, progress } }: Props) => {
  const [r, s] = [useMessages(packMessages), useMessages(packPages)];
  if (!progress) return null;
  const { conclusion, missing: count, openDeviations } = progress;
  const hint = count > 0 ? s('submit.missing', { count }) : undefined;
  return (
    <DialogButton
      label={s('submit')}
      variant={count + openDeviations === 0 ? 'filled' : 'default'}
      intro={s('submit.about', { conclusion: r(`conclusion.${conclusion}`) })}
      form={{
        fields: [{ kind: 'text', name: 'remark', label: r('remark'), optional: count === 0, hint }],
        bodyOf: (values) => given(values, 'remark'),
      }}
      send={(body) => postForm('/v1/revalidations/{no}/submit', requestOf(no, body))}
      changes={changes}
    />
  );
};
