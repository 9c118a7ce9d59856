import { assessmentMessages, assessmentPages } from '@perennial/features/prevention/assessment/messages';
import { assessmentKinds } from '@perennial/features/prevention/assessment/rules';
import { IconReportAnalytics } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { useMoney } from '../../../parts/money.ts';
import { ShowMore } from '../../../parts/paged-list.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { StateBadge } from './shared.tsx';

const Open = () => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const navigate = useNavigate();
  const form = bind(
    [
      {
        kind: 'choice',
        name: 'kind',
        label: s('template'),
        initially: 'architecture',
        choices: choicesOf(assessmentKinds, (one) => r(`kind.${one}`)),
      },
      { kind: 'entry', of: 'sites', name: 'site', label: r('site') },
      { kind: 'number', name: 'days', label: s('days'), initially: '90', half: true },
      { kind: 'number', name: 'hours', label: s('hours'), initially: '8', half: true },
      { kind: 'line', name: 'ticket', label: s('ticket'), optional: true },
    ],
    undefined,
  );
  return (
    <DialogButton
      variant={'filled'}
      start="assessment"
      label={s('open')}
      intro={s('open.about')}
      form={form}
      changes={['assessments']}
      send={async (body, idempotencyKey) => {
        const { no } = await postForm('/v1/assessments', { body, idempotencyKey });
        await navigate({ to: '/assessments/$no', params: { no } });
      }}
    />
  );
};

export const AssessmentsTab = () => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const money = useMoney();
  const { can } = useMe();
  const query = usePagedList({
    queryKey: ['assessments', 'list'],
    fetchPage: (position, signal) =>
      api.get('/v1/assessments', { query: { limit: 20, ...position }, signal }),
    staleTime: 0,
  });
  if (!query.data) return query.error ? <Failed error={query.error} /> : <Loading />;
  const all = query.data.items;
  const open = can('assessment.write') ? <Open /> : null;
  if (all.length === 0 && !query.hasNextPage)
    return (
      <Empty title={s('empty')} icon={IconReportAnalytics} action={open}>
        {s('empty.about')}
      </Empty>
    );
  return (
    <Section title={s('list')} actions={open}>
      <Rows
        none={''}
        minWidth={860}
        headings={[
          s('number'),
          s('template'),
          r('site'),
          s('opened'),
          s('state'),
          s('recommendations'),
          r('cost'),
          r('annualBenefit'),
        ]}
        rows={all.map(({ no, kind, siteName, openedAt, state, findings, totals, currency }) => ({
          key: no,
          cells: [
            <SubjectLink key="no" type="assessment" id={no} />,
            r(`kind.${kind}`),
            siteName,
            <Instant key="at" at={openedAt} />,
            <StateBadge key="state" state={state} />,
            state === 'delivered'
              ? s('decided', {
                  n: findings.filter(({ decision }) => decision).length,
                  count: findings.length,
                })
              : findings.length,
            money(totals.cost, currency),
            money(totals.annualBenefit, currency),
          ],
        }))}
      />
      <ShowMore query={query} />
    </Section>
  );
};
