/** On a ticket: what differs from normal at its site. */
import { Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { collectsAutomatically } from '@perennial/domain/prevention/collector/rules';
import { collectorMessages } from '@perennial/features/prevention/collector/messages';
import { useMutation, useQuery } from '@tanstack/react-query';
import { api, background } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { Instant, useInstant } from '../../../parts/instant.tsx';
import { Failed } from '../../../parts/state.tsx';
import classes from './panel.module.css';
import { Findings, RawOutput } from './run.tsx';

type Ticket = { no: string; site: string; level: string; context: { siteName: string } };

const useEvidence = (ticket: Ticket) => {
  const { no, site, level } = ticket;
  return useQuery({
    queryKey: ['evidence', no, site, level, useLocale()],
    queryFn: ({ signal }) =>
      api.get('/v1/tickets/{no}/evidence', { params: { no }, signal, headers: background }),
    refetchInterval: ({ state: { data } }) => {
      if (data?.collectable === false) return false;
      const run = data?.runs.find((one) => one.site === site);
      return (run ? !run.endedAt : collectsAutomatically(ticket)) ? 2_000 : 10_000;
    },
  });
};

export const EvidencePanel = ({ ticket }: { ticket: Ticket }) => {
  const { no } = ticket;
  const [c, instant, me] = [useMessages(collectorMessages), useInstant(), useMe()];
  const { data, error, refetch } = useEvidence(ticket);
  const collect = useMutation({
    mutationFn: () => api.post('/v1/tickets/{no}/evidence', { params: { no } }),
    onSuccess: () => refetch(),
  });
  if (!data) return error ? <Failed error={error} /> : null;
  const mayCollect = data.collectable && me.can('collector.run');
  if (data.runs.length === 0 && !mayCollect) return null;
  const run = data.runs.find(({ site }) => site === ticket.site);
  const title = c('title', { site: run?.siteName ?? ticket.context.siteName });
  const notes = [
    run?.endedAt ? c('collectedAt', { at: instant(run.endedAt) }) : c(run ? 'running' : 'none'),
    run?.sharedWith.length && c('shared', { tickets: run.sharedWith.join(', ') }),
    !data.siteStated && c('guessed'),
  ];
  return (
    <Paper component="section" aria-label={title} withBorder p="sm" className={classes.panel}>
      <Stack gap={8}>
        <Group justify="space-between" align="flex-start" gap="xs" wrap="nowrap">
          <div>
            <Title order={2} size="h6" translate="no">
              {title}
            </Title>
            <Text size="xs" c="dimmed" aria-live="polite">
              {notes.filter(Boolean).join(' · ')}
            </Text>
          </div>
          {mayCollect ? (
            <Button
              size="xs"
              variant="default"
              flex="none"
              loading={collect.isPending || (run && !run.endedAt)}
              onClick={() => collect.mutate()}
            >
              {c(run ? 'again' : 'collect')}
            </Button>
          ) : null}
        </Group>
        {collect.error ? <Failed error={collect.error} /> : null}
        {run ? (
          <>
            <Findings run={run} />
            <ol className={classes.timeline} aria-label={c('timeline')}>
              {data.timeline.map(({ at, text }) => (
                <li key={at + text}>
                  <Instant at={at} />
                  <span translate="no">{text}</span>
                </li>
              ))}
            </ol>
            <RawOutput no={no} run={run} />
          </>
        ) : null}
        {data.runs
          .filter((one) => one !== run)
          .map((earlier) => (
            <Fold key={earlier.id} label={c('earlier', { site: earlier.siteName, at: instant(earlier.at) })}>
              {earlier.site === ticket.site ? null : <Text size="sm">{c('otherSite')}</Text>}
              <Findings run={earlier} />
              <RawOutput no={no} run={earlier} />
            </Fold>
          ))}
      </Stack>
    </Paper>
  );
};
