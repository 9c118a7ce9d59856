/** The dialogs of an assessment. Each edit names the revision that it saw. */
import type { SiteAssessment } from '@perennial/client/client';
import { assessmentMessages, assessmentPages } from '@perennial/features/prevention/assessment/messages';
import { ratings, risks, type Topic } from '@perennial/features/prevention/assessment/rules';
import { minorUnits } from '@perennial/messages/format/money';
import { postForm } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Codec, Field } from '../../../parts/form/fields.ts';

type Props = { of: SiteAssessment };

export const changes = ['assessments'];
export const noFields = { fields: [], bodyOf: () => ({}) };

export const edit = ({ no, rev }: SiteAssessment, change: object, ifMatch: string) =>
  postForm('/v1/assessments/{no}', { params: { no }, body: { rev, ...change }, ifMatch });

export const EditSummary = ({ of }: Props) => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const form = bind([{ kind: 'text', name: 'summary', label: r('summary') }], { summary: of.summary });
  return (
    <DialogButton
      label={s('edit')}
      title={r('summary')}
      submit={s('save')}
      form={form}
      changes={changes}
      edits={`assessment/${of.no}`}
      send={(body, _key, ifMatch) => edit(of, body, ifMatch)}
    />
  );
};

export const RateTopic = ({ of, topic }: Props & { topic: Topic }) => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const fields: Field[] = [
    {
      kind: 'choice',
      name: 'rating',
      label: r('rating'),
      choices: choicesOf(ratings, (one) => r(`rating.${one}`)),
    },
    { kind: 'text', name: 'note', label: r('note'), optional: true },
  ];
  return (
    <DialogButton
      size={'compact-xs'}
      label={s('rate')}
      title={r(`topic.${topic.id}`)}
      intro={r(`question.${topic.id}`)}
      submit={s('save')}
      changes={changes}
      form={bind(fields, topic)}
      edits={`assessment/${of.no}`}
      send={(body, _key, ifMatch) => edit(of, { topics: [body] }, ifMatch)}
    />
  );
};

const findingsOf = ({ findings }: SiteAssessment): object[] =>
  findings.map(({ decision: _, ...finding }) => finding);

/** Without `index`, it adds one. */
export const EditFinding = ({ of, index }: Props & { index?: number }) => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const { currency } = of;
  const minor = minorUnits(currency);
  const codec: Codec = {
    read: (value) => `${Number(value) / minor}`,
    write: (text) => Math.round(Number(text) * minor),
  };
  const fields: Field[] = [
    { kind: 'line', name: 'title', label: s('title') },
    {
      kind: 'pick',
      name: 'topic',
      label: r('topic'),
      half: true,
      choices: choicesOf(
        of.topics.map(({ id }) => id),
        (id) => r(`topic.${id}`),
      ),
    },
    {
      kind: 'pick',
      name: 'risk',
      label: r('risk'),
      half: true,
      choices: choicesOf(risks, (one) => r(`risk.${one}`)),
    },
    { kind: 'text', name: 'observation', label: r('observation') },
    { kind: 'line', name: 'recommendation', label: r('recommendation') },
    ...(['cost', 'annualBenefit'] as const).map(
      (name): Field => ({ kind: 'number', name, label: `${r(name)} (${currency})`, half: true, codec }),
    ),
    { kind: 'text', name: 'assumptions', label: r('assumptions') },
    { kind: 'number', name: 'withinDays', label: r('withinDays'), initially: '90', half: true },
  ];
  const all = findingsOf(of);
  return (
    <>
      <DialogButton
        label={s(index === undefined ? 'addFinding' : 'edit')}
        submit={s('save')}
        changes={changes}
        form={bind(fields, all[index ?? -1])}
        draftName={`finding ${index}`}
        edits={`assessment/${of.no}`}
        send={(body, _key, ifMatch) =>
          edit(of, { findings: index === undefined ? [...all, body] : all.with(index, body) }, ifMatch)
        }
      />
      {index === undefined ? null : (
        <DialogButton
          label={s('remove')}
          intro={of.findings[index]?.title}
          form={noFields}
          changes={changes}
          edits={`assessment/${of.no}`}
          send={(_body, _key, ifMatch) => edit(of, { findings: all.toSpliced(index, 1) }, ifMatch)}
        />
      )}
    </>
  );
};

export const Decide = ({ of: { no, findings }, index }: Props & { index: number }) => {
  const s = useMessages(assessmentPages);
  const { decision, recommendation = '', withinDays = 0 } = findings[index] ?? {};
  const send = (body: object) =>
    postForm('/v1/assessments/{no}/decisions', { params: { no }, body: { ...body, finding: index + 1 } });
  if (decision?.verdict === 'accepted') return null;
  return (
    <>
      {decision ? null : (
        <DialogButton
          label={s('decline')}
          intro={recommendation}
          send={send}
          changes={changes}
          form={bind([{ kind: 'text', name: 'reason', label: s('reason') }], { verdict: 'declined' })}
        />
      )}
      <DialogButton
        label={s('accept')}
        intro={s('accept.about', { recommendation, days: withinDays })}
        send={send}
        changes={changes}
        form={bind([], { verdict: 'accepted' })}
      />
    </>
  );
};
