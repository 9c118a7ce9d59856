import { Group, SimpleGrid, Stack, Text } from '@mantine/core';
import type { Result } from '@perennial/client/client';
import { editYaml, yamlOf } from '@perennial/domain/input/yaml/edit';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { documentField, yamlFile } from '../../../parts/form/document-editor.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { CheckSetStatus } from '../check-set/index.ts';
import { backupForm, withReason } from './forms.ts';
import {
  Deadline,
  Heading,
  Preformatted,
  route,
  Status,
  TicketLink,
  useRecoveryT,
  useSiteBackups,
} from './parts.tsx';
import { NewReportLine, RecordBackup, ReportLine } from './record-backup.tsx';

const States = ({
  state,
  problems,
  staleRepositories = [],
}: Result<'get', '/v1/site-backups'>['items'][number]) => {
  const t = useRecoveryT();
  return (
    <Group gap={4}>
      {(problems.length > 0 ? problems : [state]).map((one) => (
        <Status key={one} of={one}>
          {t(`backups.${one}`, { repositories: staleRepositories.join(', ') })}
        </Status>
      ))}
    </Group>
  );
};

const newPolicy = { rpo: '24h', rto: '4h', encrypted: true };

const SiteBackups = ({ id }: { id: string }) => {
  const t = useRecoveryT();
  const { can } = useMe();
  const { data, error } = useQuery({
    queryKey: ['protection', 'backups', id],
    queryFn: ({ signal }) => api.get('/v1/sites/{id}/backups', { params: { id }, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const { policy } = data;
  const at = (instant: string | undefined) => (instant ? <Instant at={instant} /> : '–');
  return (
    <Stack>
      <BackLink to="/prevention" search={{ tab: 'backups' }}>
        {t('allSites')}
      </BackLink>
      <Heading title={data.siteName} status={<States {...data} />}>
        {can('recovery.write') ? (
          <DialogButton
            label={t(policy ? 'policy.edit' : 'policy.set')}
            variant={policy ? 'default' : 'filled'}
            start="backup-policy"
            form={{
              fields: withReason(
                t,
                [documentField(t('policy'), yamlOf(policy ?? newPolicy), backupForm(t))],
                policy,
              ),
              bodyOf: (values) => values,
            }}
            edits={`backup-policy/${id}`}
            send={({ document = '', reason }, _key, ifMatch) =>
              api.put('/v1/sites/{id}/backup-policy', {
                ifMatch,
                params: { id },
                body: yamlFile(editYaml(document, {}, { reason })),
              })
            }
            answer={({ reportUrl }) => reportUrl && <ReportLine url={reportUrl} />}
            changes={[]}
          />
        ) : null}
        {policy && can('recovery.write') ? <NewReportLine id={id} /> : null}
      </Heading>
      {policy?.drill ? <CheckSetStatus site={id} /> : null}
      {data.error ? <Preformatted>{data.error}</Preformatted> : null}
      {policy ? (
        <>
          <SimpleGrid cols={{ base: 1, md: 2 }}>
            <Section title={t('state')}>
              <Facts
                rows={[
                  [t('backups.lastGood'), at(data.lastGoodAt)],
                  [t('backups.due'), <Deadline key="due" at={data.dueAt} />],
                  [t('backups.received'), at(data.receivedAt)],
                  [
                    data.drillManual
                      ? t('manual.marked', { text: t('backups.drillPassed') })
                      : t('backups.drillPassed'),
                    at(data.drillPassedAt),
                  ],
                  [t('backups.drillDue'), <Deadline key="drill" at={data.drillDueAt} />],
                  [t('ticket'), data.ticket && <TicketLink key="ticket" no={data.ticket} />],
                ]}
              />
            </Section>
            <Section title={t('policy')}>
              <Facts
                rows={[
                  [t('rpo'), policy.rpo],
                  [t('rto'), policy.rto],
                  [t('field.maxBackupAge'), policy.maxBackupAge ?? policy.rpo],
                  [t('field.retentionDays'), policy.retentionDays],
                  [t('field.encrypted'), t(policy.encrypted ? 'yes' : 'no')],
                  [t('field.scratch'), policy.drill?.scratch],
                ]}
              />
            </Section>
          </SimpleGrid>
          <Section title={t('backups')} actions={can('recovery.report') ? <RecordBackup id={id} /> : null}>
            <DataTable
              query={{ data: { items: data.backups } }}
              keyOf={(one) => `${one.id}/${one.finishedAt}`}
              none={t('backups.none')}
              how={t('backups.how')}
              columns={[
                [t('backups.finished'), (one) => at(one.finishedAt)],
                [t('backup'), (one) => one.id],
                [
                  t('state'),
                  ({ ok, detail }) => (
                    <Group gap={6}>
                      <Status of={ok ? 'ok' : 'failed'}>{t(ok ? 'backups.good' : 'backups.failed')}</Status>
                      {detail}
                    </Group>
                  ),
                ],
              ]}
            />
          </Section>
        </>
      ) : (
        <Text size="sm" c="dimmed">
          {t('policy.none')}
        </Text>
      )}
    </Stack>
  );
};

export const BackupsTab = () => {
  const t = useRecoveryT();
  const { site } = route.useSearch();
  const query = useSiteBackups();
  if (site) return <SiteBackups id={site} />;
  return (
    <DataTable
      query={query}
      keyOf={(one) => one.site}
      none={t('backups.noSites')}
      columns={[
        [
          t('site'),
          (one) => (
            <TextLink to="/prevention" search={{ tab: 'backups', site: one.site }} size="sm">
              {one.siteName}
            </TextLink>
          ),
        ],
        [t('state'), (one) => <States {...one} />],
        [t('backups.lastGood'), ({ lastGoodAt }) => (lastGoodAt ? <Instant at={lastGoodAt} /> : '–')],
        [t('backups.drillDue'), (one) => <Deadline at={one.drillDueAt} />],
        [t('ticket'), (one) => <TicketLink no={one.ticket} />],
      ]}
    />
  );
};
