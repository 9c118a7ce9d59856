import { Badge, Button } from '@mantine/core';
import type { Call } from '@perennial/client/client';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { LogCall, useCallerName } from './call.tsx';
import { callsQuery } from './queries.ts';

const colors = { ringing: 'orange', talking: 'teal', ended: 'gray', missed: 'red' };

export const Calls = () => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const nameOf = useCallerName();
  const [logging, setLogging] = useState<Call>();
  return (
    <>
      <DataTable
        query={useQuery(callsQuery(false))}
        keyOf={({ id }) => id}
        none={s('calls.none')}
        how={s('calls.how')}
        columns={[
          [t('common.time'), ({ startedAt }) => <Instant at={startedAt} />],
          [
            t('common.state'),
            ({ state }) => (
              <Badge variant="light" color={colors[state]}>
                {s(`call.${state}`)}
              </Badge>
            ),
          ],
          [s('calls.number'), ({ direction, number }) => `${s(`direction.${direction}`)} ${number}`],
          [t('common.customer'), (call) => call.callers.length > 0 && nameOf(call)],
          [s('calls.agent'), ({ agent }) => agent],
          [
            s('adopt.ticket'),
            (call) =>
              call.ticket ? (
                <SubjectLink type="ticket" id={call.ticket} />
              ) : (
                <Button size="xs" variant="default" onClick={() => setLogging(call)}>
                  {s('adopt.log')}
                </Button>
              ),
          ],
        ]}
      />
      {logging ? <LogCall call={logging} onClose={() => setLogging(undefined)} /> : null}
    </>
  );
};
