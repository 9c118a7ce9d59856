/** The QA review of sampled tickets. */

import { Badge, Text } from '@mantine/core';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import { verdicts } from '@perennial/domain/platform/oversight/rules';
import { quarterlyMessages } from '@perennial/messages/contracts/quarterly-report';
import { useQuery } from '@tanstack/react-query';
import { postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { type Answers, queries } from '../../../api/reporting.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';

const oversightQuery = (of: ReportInput) => queries.reports.oversight.queryOptions(of);

type Drawn = Answers['reports']['oversight']['tickets'][number];

const Sign = ({ of, ticket }: { of: ReportInput; ticket: string }) => {
  const t = useT();
  const tReport = useMessages(quarterlyMessages);
  return (
    <DialogButton
      label={t('oversight.sign')}
      size="compact-xs"
      aria-label={`${t('oversight.sign')}: ${ticket}`}
      form={{
        fields: [
          {
            kind: 'choice',
            name: 'verdict',
            label: t('common.result'),
            initially: 'in-order',
            choices: verdicts.map((value) => ({ value, label: tReport(`reviewVerdict.${value}`) })),
          },
          { kind: 'text', name: 'note', label: t('oversight.note') },
        ],
        bodyOf: (values) => ({ ...of, ticket, ...given(values, 'verdict', 'note') }),
      }}
      send={(body, key) => postForm('/v1/oversight', { body, idempotencyKey: key })}
      changes={oversightQuery(of).queryKey}
    />
  );
};

const Review = ({ review }: Pick<Drawn, 'review'>) => {
  const tReport = useMessages(quarterlyMessages);
  const nameOf = useNameOf();
  if (!review)
    return (
      <Badge variant="light" color="orange" tt="none">
        {tReport('awaitingReview')}
      </Badge>
    );
  return (
    <>
      <Badge variant="light" color={review.verdict === 'finding' ? 'red' : 'teal'} tt="none">
        {tReport(`reviewVerdict.${review.verdict}`)}
      </Badge>{' '}
      <Text size="xs" c="dimmed" span>
        {nameOf('people', review.by)}, <Instant at={new Date(review.at).toISOString()} />
      </Text>
    </>
  );
};

export const OversightQueue = ({ of }: { of: ReportInput }) => {
  const t = useT();
  const tReport = useMessages(quarterlyMessages);
  const { can } = useMe();
  const { data, error, refetch } = useQuery(oversightQuery(of));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  return (
    <Section title={tReport('oversight')}>
      <Text size="sm" c="dimmed" maw={860} style={{ overflowWrap: 'anywhere' }}>
        {tReport('oversightLead')}
      </Text>
      <Rows
        headings={[tReport('ticket'), tReport('trigger'), tReport('state'), '']}
        none={t('oversight.empty')}
        rows={data.tickets.map(({ ticket, marks, review }) => ({
          key: ticket,
          cells: [
            <SubjectLink key="ticket" type="ticket" id={ticket} />,
            marks.map(({ kind }) => tReport(`reviewTrigger.${kind}`)).join(', '),
            <Review key="review" {...(review ? { review } : {})} />,
            !review && can('oversight.sign') ? <Sign key="sign" of={of} ticket={ticket} /> : null,
          ],
        }))}
      />
    </Section>
  );
};
