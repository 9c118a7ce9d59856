/** What the survey found at a site, and the buttons that cover or exclude each item. */
import { Alert, Badge, Button, Group, Text } from '@mantine/core';
import type { SiteSurvey } from '@perennial/client/client';
import type { Site } from '@perennial/domain/customers/register/schema';
import { detailsOf, siteSurveyMessages } from '@perennial/features/delivery/site-test/messages';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { FormDialog } from '../../../parts/form/dialog-button.tsx';
import { Refusal } from '../../../parts/form/form.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { updateRow } from '../register/index.ts';
import { type Choice, choicesFor, patchFor, type SurveyItem } from './survey-choices.ts';

const colors = { uncovered: 'orange', covered: 'teal', excluded: 'gray', otherSite: 'gray', seen: 'gray' };
const firstRows = 25;

const Decide = ({ site, item, choice }: { site: Site; item: SurveyItem; choice: Choice }) => {
  const [t, s] = [useT(), useMessages(siteSurveyMessages)];
  const [opened, setOpened] = useState(false);
  const title = s('action', { action: s(choice), name: item.name });
  return (
    <>
      <Button size="compact-xs" variant="default" aria-label={title} onClick={() => setOpened(true)}>
        {s(choice)}
      </Button>
      <FormDialog
        opened={opened}
        title={title}
        label={s(choice)}
        onClose={() => setOpened(false)}
        form={{
          fields: [
            { kind: 'note', name: 'effect', label: s(`confirm.${choice}`) },
            { kind: 'line', name: 'reason', label: t('common.reason') },
          ],
          bodyOf: ({ reason }) => ({ reason }),
        }}
        send={({ reason }) => updateRow('sites', site.id, (row) => patchFor(row, item, choice), reason)}
        changes={[]}
      />
    </>
  );
};

const Items = ({ site, items }: { site: Site } & Pick<SiteSurvey, 'items'>) => {
  const s = useMessages(siteSurveyMessages);
  const mayEdit = useMe().can('register.write');
  const [shown, setShown] = useState(firstRows);
  const rows = items.slice(0, shown).map((item) => ({
    key: JSON.stringify([item.kind, item.database, item.detail, item.name]),
    cells: [
      s(`kind.${item.kind}`),
      <div key="name" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {item.name}
        <Text size="xs" c="dimmed">
          {detailsOf(s, item)}
        </Text>
      </div>,
      <Group key="state" gap={4}>
        <Badge variant="light" color={colors[item.state]} miw="max-content">
          {s(`state.${item.state}`, { kind: item.kind })}
        </Badge>
        {item.isNew ? <Badge miw="max-content">{s('new')}</Badge> : null}
      </Group>,
      <Group key="actions" gap={4} wrap="nowrap">
        {(mayEdit ? choicesFor(site, item) : []).map((choice) => (
          <Decide key={choice} site={site} item={item} choice={choice} />
        ))}
      </Group>,
    ],
  }));
  return (
    <>
      <Rows headings={[s('kind'), s('name'), s('state'), s('actions')]} none="" minWidth={560} rows={rows} />
      {items.length > shown ? (
        <Button size="xs" variant="subtle" onClick={() => setShown(items.length)}>
          {s('showAll', { count: items.length })}
        </Button>
      ) : null}
    </>
  );
};

const Found = ({ site, survey: { at, items, objects, caveats } }: { site: Site; survey: SiteSurvey }) => {
  const [s, instant] = [useMessages(siteSurveyMessages), useInstant()];
  if (!at) return <Text size="sm">{s('none')}</Text>;
  const needsAgentFile = site.target?.kind === 'agent' && items.some(({ state }) => state === 'uncovered');
  return (
    <>
      <Text size="sm">{s('lead', { time: instant(at), objects })}</Text>
      {caveats.length > 0 ? (
        <Alert role="status" color="yellow" py="xs" style={{ whiteSpace: 'pre-line' }}>
          {caveats.join('\n')}
        </Alert>
      ) : null}
      <Items site={site} items={items} />
      <Text size="xs" c="dimmed">
        {needsAgentFile ? s('atAgent') : null} {s('limits')}
      </Text>
    </>
  );
};

export const SurveySection = ({ site }: { site: Site }) => {
  const s = useMessages(siteSurveyMessages);
  const params = { id: site.id };
  const { data, error, refetch } = useQuery({
    queryKey: ['site-survey', site.id],
    queryFn: ({ signal }) => api.get('/v1/sites/{id}/survey', { params, signal }),
    staleTime: 0,
  });
  const test = useMutation({
    mutationFn: () => api.post('/v1/sites/{id}/test', { params }),
    onSuccess: () => refetch(),
  });
  const run = useMe().can('site.test') && (
    <Button size="xs" variant="default" loading={test.isPending} onClick={() => test.mutate()}>
      {s('run')}
    </Button>
  );
  return (
    <Section title={s('title')} actions={run}>
      {test.error ? <Refusal error={test.error} /> : null}
      {data ? <Found site={site} survey={data} /> : error ? <Failed error={error} /> : <Loading />}
    </Section>
  );
};
