import { Alert, Button, SimpleGrid, Stack, Text } from '@mantine/core';
import type { Result } from '@perennial/client/client';
import { comparisonText } from '@perennial/features/prevention/drill/rules/comparison-text';
import { label } from '@perennial/messages/labels';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { Heading, Preformatted, Status, TicketLink, useRecoveryT } from './parts.tsx';

type Drill = Result<'get', '/v1/drills/{no}'>;

/** A measured RPO or RTO, with its target. */
export const Measured = ({
  drill: { result, targets },
  name,
}: {
  drill: Pick<Drill, 'result' | 'targets'>;
  name: 'rpo' | 'rto';
}) => {
  const [t, duration] = [useRecoveryT(), useDuration()];
  const [ms, target] = [result?.[`${name}Ms`], targets[name]];
  return (
    <>
      <Text size="sm" fw={500}>
        {ms === undefined ? (result ? t('notMeasured') : '–') : duration(Math.ceil(ms / 1_000) * 1_000)}
      </Text>
      <Text size="xs" c="dimmed">
        {t(`target.${target.source}`, { target: duration(target.ms) })}
      </Text>
    </>
  );
};

export const DrillStatus = ({ drill: { state, manual } }: { drill: Pick<Drill, 'state' | 'manual'> }) => {
  const t = useRecoveryT();
  const text = t(`state.${state}`);
  return <Status of={state}>{manual ? t('manual.marked', { text }) : text}</Status>;
};

const ApprovalLink = ({ no, state }: NonNullable<Drill['approval']>) => (
  <>
    <SubjectLink type="approval" id={no} /> · {label(useLocale(), 'approvalState', state)}
  </>
);

export const DrillPage = ({ no }: { no: string }) => {
  const [t, lang, nameOf] = [useRecoveryT(), useLocale(), useNameOf()];
  const { can } = useMe();
  const { data: drill, error } = useQuery({
    queryKey: ['protection', 'drill', no],
    queryFn: ({ signal }) => api.get('/v1/drills/{no}', { params: { no }, signal }),
    refetchInterval: ({ state }) => (state.data?.endedAt ? false : 2_000),
  });
  if (!drill) return error ? <Failed error={error} /> : <Loading />;
  const { state, result, endedAt, manual } = drill;
  const at = (instant: string | undefined) => instant && <Instant at={instant} />;
  return (
    <Stack>
      <BackLink to="/prevention" search={{ tab: 'drills' }}>
        {t('drill.all')}
      </BackLink>
      <Heading title={t('drill.title', { no })} status={<DrillStatus drill={drill} />}>
        {result && can('report.export') ? (
          <Button
            component="a"
            size="xs"
            href={`/exports/drill.pdf?${new URLSearchParams({ no, lang })}`}
            download
          >
            {t('drill.download')}
          </Button>
        ) : null}
        {!endedAt && !drill.cancelling && can('recovery.write') ? (
          <DialogButton
            label={t('drill.cancel')}
            form={{
              fields: [{ kind: 'line', name: 'reason', label: t('reason') }],
              bodyOf: ({ reason = '' }) => ({ reason }),
            }}
            send={(body) => api.post('/v1/drills/{no}/cancel', { params: { no }, body })}
            changes={['protection']}
          />
        ) : null}
      </Heading>
      {drill.cancelling && !endedAt ? (
        <Alert color="yellow" py={6}>
          {t('drill.cancelling')}
        </Alert>
      ) : null}
      {manual ? (
        <Alert color="yellow" py={6}>
          {t('manual.notice')}
        </Alert>
      ) : null}
      {result?.findings.map((finding) => (
        <Alert key={finding} color={state === 'failed' ? 'red' : 'yellow'} py={6}>
          {t(`finding.${finding}`)}
        </Alert>
      ))}
      <SimpleGrid cols={{ base: 1, md: 2 }}>
        <Section title={t('report.result')}>
          <Facts
            rows={[
              [t('rpo'), <Measured key="rpo" drill={drill} name="rpo" />],
              [t('rto'), <Measured key="rto" drill={drill} name="rto" />],
              [t('backup'), (result ?? manual)?.backup],
              [
                t('drill.files'),
                result && !manual ? t('drill.filesRestored', { n: result.files ?? 0 }) : undefined,
              ],
              [
                t('drill.comparison'),
                result && !manual ? comparisonText(t, result, drill.unconfirmed) : undefined,
              ],
              [t('drill.declared'), at(result?.declaredAt ?? manual?.startedAt)],
              [t('drill.recoveredTo'), at((result ?? manual)?.recoveredTo)],
              [
                t('drill.repository'),
                result && t(result.readOnlyVerified ? 'drill.readOnly' : 'drill.notVerified'),
              ],
            ]}
          />
        </Section>
        <Section title={t('drill')}>
          <Facts
            rows={[
              [t('site'), drill.siteName],
              [t('drill.requestedBy'), nameOf('people', drill.openedBy)],
              [t('drill.requested'), at(drill.openedAt)],
              [t('drill.ended'), at(endedAt)],
              [
                t(manual ? 'manual.approval' : 'drill.approval'),
                drill.approval && <ApprovalLink key="plan" {...drill.approval} />,
              ],
              [
                t('drill.signatures'),
                drill.reportApproval && <ApprovalLink key="report" {...drill.reportApproval} />,
              ],
              [t('ticket'), drill.ticket && <TicketLink key="ticket" no={drill.ticket} />],
            ]}
          />
        </Section>
      </SimpleGrid>
      <Section title={t(manual ? 'manual.evidence' : 'steps')}>
        {manual ? (
          <Preformatted>{manual.evidence}</Preformatted>
        ) : (
          <DataTable
            query={{ data: { items: drill.steps } }}
            keyOf={({ id }) => id}
            none={t('step.notRun')}
            columns={[
              [
                t('step'),
                ({ phase, name, detail }) => (
                  <>
                    {[t(`phase.${phase}`), name].filter(Boolean).join(' · ')}
                    {detail ? <Preformatted>{detail}</Preformatted> : null}
                  </>
                ),
              ],
              [
                t('state'),
                ({ outcome }) => (
                  <Status of={outcome ?? 'cancelled'}>
                    {t(outcome ? `state.${outcome}` : endedAt ? 'step.notRun' : 'step.pending')}
                  </Status>
                ),
              ],
              [
                t('step.took'),
                ({ tookMs }) => (
                  <Text size="sm" miw="max-content">
                    {tookMs === undefined ? '–' : t('seconds', { s: (tookMs / 1_000).toFixed(1) })}
                  </Text>
                ),
              ],
            ]}
          />
        )}
      </Section>
    </Stack>
  );
};
