/** One major incident: its tickets, each with its own clocks, and one update for all of them. */
import { Stack, Text } from '@mantine/core';
import { majorIncident } from '@perennial/domain/desk/major-incident/record';
import { IconFlame } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, postForm } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { fetchAllPages } from '../../../../api/paging.ts';
import { queries, reporting } from '../../../../api/reporting.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { linesOf } from '../../../../parts/form/fields.ts';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { Truncated } from '../../../../parts/paged-list.tsx';
import { Empty, Failed, Loading } from '../../../../parts/state.tsx';
import { StateBadge, UpdateRecord } from '../../../platform/record/index.ts';
import { BulkBar } from '../bulk/bar.tsx';
import { Results } from '../bulk/result.tsx';
import { updateForm } from '../bulk/update-form.ts';
import { clockMs, useLiveTickets } from '../live.ts';
import { TicketTable } from '../table.tsx';

const { useParams } = getRouteApi('/major-incidents/$no');

const AddTickets = ({ incident }: { incident: string }) => {
  const t = useT();
  const { data } = useQuery(queries.tickets.due.queryOptions({ limit: 500 }));
  const choices = (data?.items ?? [])
    .filter((ticket) => ticket.majorIncident !== incident)
    .map(({ no, title }) => ({ value: no, label: `${no} ${title}` }));
  return (
    <DialogButton
      label={t('majorIncident.addTickets')}
      intro={<Truncated list={data} />}
      form={{
        fields: [{ kind: 'many', name: 'tickets', label: t('page.tickets'), choices }],
        bodyOf: ({ tickets }) => ({
          tickets: linesOf(tickets),
          action: 'major-incident',
          body: { incident },
        }),
      }}
      send={(body, idempotencyKey) => postForm('/v1/tickets/bulk', { body, idempotencyKey })}
      answer={(result, close) => result.failed > 0 && <Results result={result} onClose={close} />}
      changes={[]}
    />
  );
};

export const MajorIncidentPage = () => {
  const t = useT();
  const { no } = useParams();
  const mayWrite = useMe().can('major-incident.write');
  const [picked, onChange] = useState<string[]>([]);
  const { data: incident, error } = useQuery({
    queryKey: ['major-incidents', 'one', no],
    queryFn: ({ signal }) => api.get('/v1/major-incidents/{no}', { params: { no }, signal }),
  });
  const list = useQuery({
    queryKey: [...queries.tickets.pathKey(), 'of-incident', no],
    queryFn: () =>
      fetchAllPages((page) => reporting.tickets.list.query({ majorIncident: no, limit: 200, ...page })),
    refetchInterval: clockMs,
  });
  useLiveTickets();
  const failure = error ?? list.error;
  if (!incident || !list.data) return failure ? <Failed error={failure} /> : <Loading />;
  const tickets = list.data;
  const selected = picked.filter((one) => tickets.some((ticket) => ticket.no === one));
  return (
    <Stack>
      <PageTitle
        own
        title={`${no} ${incident.title}`}
        actions={
          mayWrite ? (
            <>
              <UpdateRecord type={majorIncident} record={incident} />
              {incident.state === 'open' ? <AddTickets incident={no} /> : null}
              <DialogButton
                variant="filled"
                label={t('majorIncident.update')}
                disabled={tickets.length === 0}
                form={updateForm(t)}
                send={(body, idempotencyKey) =>
                  postForm('/v1/major-incidents/{no}/updates', { params: { no }, body, idempotencyKey })
                }
                answer={(result, close) => <Results result={result} onClose={close} />}
                changes={[]}
              />
            </>
          ) : null
        }
      >
        <StateBadge type={majorIncident} record={incident} />
      </PageTitle>
      {[incident.summary, incident.outcome].filter(Boolean).map((text) => (
        <Text
          key={text}
          size="sm"
          maw={760}
          translate="no"
          style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}
        >
          {text}
        </Text>
      ))}
      {tickets.length === 0 ? (
        <Empty icon={IconFlame} title={t('majorIncident.noTickets')}>
          {t('ticketIntro.major-incident')}
        </Empty>
      ) : (
        <>
          <Text size="sm" c="dimmed">
            {t('majorIncident.reach', {
              tickets: tickets.length,
              customers: new Set(tickets.map(({ customer }) => customer)).size,
            })}
          </Text>
          <TicketTable tickets={tickets} selection={mayWrite ? { selected, onChange } : undefined} />
        </>
      )}
      <BulkBar selected={selected} onChange={onChange} />
    </Stack>
  );
};
