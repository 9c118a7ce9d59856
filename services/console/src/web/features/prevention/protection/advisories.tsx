import { Stack, Text } from '@mantine/core';
import type { Result } from '@perennial/client/client';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { MailAdvisory, WriteAdvisory } from './advisory-actions.tsx';
import {
  Deadline,
  Heading,
  route,
  SitePicker,
  Status,
  TicketLink,
  useRecoveryT,
  useSecurityT,
} from './parts.tsx';

const Severity = ({ severity, withdrawn }: Result<'get', '/v1/advisories'>['items'][number]) => {
  const s = useSecurityT();
  return (
    <Status of={withdrawn ? 'withdrawn' : severity}>
      {s(withdrawn ? 'closure.withdrawn' : `severity.${severity}`)}
    </Status>
  );
};

const AdvisoryPage = ({ id }: { id: string }) => {
  const [t, s] = [useRecoveryT(), useSecurityT()];
  const { can } = useMe();
  const { data, error } = useQuery({
    queryKey: ['protection', 'advisory', id],
    queryFn: ({ signal }) => api.get('/v1/advisories/{id}', { params: { id }, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const evidenceOf = ({
    release,
    component,
    version,
    cause,
    fixedIn,
  }: (typeof data.sites)[number]['matches'][number]): string =>
    [
      release,
      component && `${component} ${version}`,
      cause && s(`cause.${cause}`),
      fixedIn && s('advisory.fixedIn', { version: fixedIn }),
    ]
      .filter(Boolean)
      .join(' · ');
  return (
    <Stack>
      <BackLink to="/prevention" search={{ tab: 'advisories' }}>
        {s('advisory.all')}
      </BackLink>
      <Heading title={data.id} status={<Severity {...data} />}>
        {can('site-security.write') ? (
          <>
            {data.range && !data.withdrawn ? <WriteAdvisory old={data} /> : null}
            {data.own ? <MailAdvisory {...data} step="withdraw" /> : null}
            <MailAdvisory {...data} step="send" />
          </>
        ) : null}
      </Heading>
      <Stack maw={720}>
        <Facts
          rows={[
            [s('advisory.summary'), data.summary],
            [s('advisory.aliases'), data.aliases.join(', ')],
            [
              s('advisory.modified'),
              Date.parse(data.modifiedAt) > 0 && <Instant key="at" at={data.modifiedAt} />,
            ],
          ]}
        />
      </Stack>
      <DataTable
        query={{ data: { items: data.sites } }}
        keyOf={({ site }) => site}
        none={t('backups.noSites')}
        columns={[
          [t('site'), ({ siteName }) => siteName],
          [t('state'), ({ verdict }) => <Status of={verdict}>{s(`verdict.${verdict}`)}</Status>],
          [
            s('advisory.evidence'),
            ({ matches }) => (
              <Text size="sm" style={{ whiteSpace: 'pre-line' }}>
                {matches.map(evidenceOf).join('\n')}
              </Text>
            ),
          ],
          [
            s('advisory.due'),
            ({ closure, dueAt }) => (closure ? s(`closure.${closure}`) : <Deadline at={dueAt} />),
          ],
          [
            s('advisory.customer'),
            ({ notice, warned }) =>
              notice ? s(`advisory.notice.${notice}`) : warned && s('advisory.warned'),
          ],
          [t('ticket'), ({ ticket }) => <TicketLink no={ticket} />],
        ]}
      />
    </Stack>
  );
};

const Advisories = ({ site }: { site: string | undefined }) => {
  const s = useSecurityT();
  const { can } = useMe();
  const [file, onFile] = useState<File | null>(null);
  const [shown, setShown] = useState(100);
  const query = useQuery({
    queryKey: ['protection', 'advisories', site],
    queryFn: ({ signal }) => api.get('/v1/advisories', { query: { site }, signal }),
    select: ({ items }) => ({ items: items.slice(0, shown), total: items.length }),
  });
  return (
    <Stack>
      <SitePicker>
        {can('site-security.write') ? <WriteAdvisory /> : null}
        {can('site-security.write') ? (
          <DialogButton
            label={s('advisory.import')}
            form={{
              fields: [{ kind: 'file', name: 'file', label: s('advisory.file'), accept: '.json', onFile }],
              bodyOf: () => ({}),
            }}
            send={() =>
              api.post('/v1/advisories', {
                body: file ?? new Blob(),
                headers: { 'Content-Type': 'application/json' },
              })
            }
            answer={(counts) => <Text size="sm">{s('advisory.imported', counts)}</Text>}
            changes={['protection']}
          />
        ) : null}
      </SitePicker>
      <DataTable
        query={{
          ...query,
          hasNextPage: (query.data?.total ?? 0) > shown,
          fetchNextPage: () => setShown(shown + 100),
        }}
        keyOf={({ id }) => id}
        none={s('advisory.none')}
        how={s('advisory.how')}
        columns={[
          [
            s('advisory'),
            ({ id, summary }) => (
              <>
                <TextLink to="/prevention" search={{ tab: 'advisories', id }} size="sm">
                  {id}
                </TextLink>
                <Text size="xs" c="dimmed" maw={480} lineClamp={2}>
                  {summary}
                </Text>
              </>
            ),
          ],
          [s('severity'), (one) => <Severity {...one} />],
          [s('advisory.affected'), ({ affectedSites }) => affectedSites],
          [s('advisory.unknown'), ({ unknownSites }) => unknownSites],
          [s('advisory.due'), ({ dueAt }) => <Deadline at={dueAt} />],
        ]}
      />
    </Stack>
  );
};

export const AdvisoriesTab = () => {
  const { id, site } = route.useSearch();
  return id ? <AdvisoryPage id={id} /> : <Advisories site={site} />;
};
