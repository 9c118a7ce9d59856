/** One revision: its state, its text or file, and what it has changed. */
import { Alert, Badge, Button, Group, Stack, Switch, Text } from '@mantine/core';
import type { ControlledDocument, DocumentRevision } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { IconDownload } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Suspense, useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { Causes } from '../../../parts/causes.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { dayOf } from '../../../parts/standings.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Markdown, TextDiff } from '../../desk/article/index.ts';
import { documentQuery, revisionQuery } from './queries.ts';

const colors = {
  'draft': 'gray',
  'in-review': 'orange',
  'in-approval': 'orange',
  'approved': 'blue',
  effective: 'teal',
  superseded: 'red',
  withdrawn: 'red',
  discarded: 'gray',
};

export const StateBadge = ({ state }: Pick<DocumentRevision, 'state'>) => (
  <Badge variant="light" color={colors[state]} miw="max-content">
    {useMessages(trainingMessages)(`state.${state}`)}
  </Badge>
);

export const RevisionText = ({
  document: { no, revisions },
  number,
}: {
  document: ControlledDocument;
  number: number;
}) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const [compares, setCompares] = useState(false);
  const earlier = revisions.findLast(
    (one) => one.number < number && one.effectiveAt && !one.file && !one.destruction,
  );
  const { data, error } = useQuery(revisionQuery(no, number));
  const { data: before } = useQuery({ ...revisionQuery(no, earlier?.number ?? 0), enabled: compares });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const { text = '', file, language, destruction } = data;
  if (destruction) return <Text size="sm">{r('destroyed', { date: dayOf(destruction.at) })}</Text>;
  if (file)
    return (
      <Group>
        <Button
          component="a"
          href={`/v1/documents/${no}/revisions/${number}/file`}
          variant="default"
          leftSection={<IconDownload size={16} stroke={1.75} aria-hidden />}
          translate="no"
        >
          {file.name}
        </Button>
      </Group>
    );
  return (
    <Stack>
      {earlier ? (
        <Switch
          size="xs"
          label={s('compare', earlier)}
          checked={compares}
          onChange={() => setCompares(!compares)}
        />
      ) : null}
      <Suspense fallback={<Loading />}>
        {compares && before ? (
          <TextDiff before={before.text ?? ''} after={text} />
        ) : (
          <Markdown text={text} lang={language} />
        )}
      </Suspense>
    </Stack>
  );
};

/** What a reviewer or approver signs. */
export const RevisionBasis = ({ no, number, approval }: { no: string; number: number; approval: string }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const { data: document, error } = useQuery(documentQuery(no));
  const revision = document?.revisions.find((one) => one.number === number);
  if (!document || !revision) return error ? <Failed error={error} /> : <Loading />;
  const { title, summary, causes, effectiveOn, retraining, waitsFor, review } = revision;
  if (![waitsFor, review?.approval, revision.approval?.approval].includes(approval))
    return (
      <Alert color="orange" role="note">
        {s('recalled')}
      </Alert>
    );
  return (
    <>
      <Facts
        rows={[
          [r('field.title'), `${title} · ${r('revision', { number })}`],
          [r('field.summary'), summary],
          [s('causes'), causes.length > 0 && <Causes key="causes" causes={causes} />],
          [r('field.effectiveOn'), effectiveOn ?? r('onApproval')],
          [r('field.retraining'), r(retraining ? 'yes' : 'no')],
          [r('field.reviewer'), review?.name],
        ]}
      />
      <RevisionText document={document} number={number} />
    </>
  );
};
