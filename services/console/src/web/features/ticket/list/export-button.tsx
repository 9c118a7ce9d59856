import { Button, Text } from '@mantine/core';
import { endedStates, openStates } from '@perennial/domain/ticket/rules';
import { automationPages } from '@perennial/features/automation/messages';
import { useMutation } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { download } from '../../../parts/download.ts';
import { errorText } from '../../../parts/state.tsx';
import type { TicketsSearch } from './search.ts';

/** Downloads every ticket that the list's filters select. */
export const ExportButton = ({ search }: { search: TicketsSearch }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const { closed, level, customer, site, module, assignee, tag, sla, requestType, field } = search;
  const state = (closed ? endedStates : openStates).join();
  const query = {
    state,
    level: level?.join(),
    customer,
    site,
    module,
    assignee,
    tag,
    sla,
    requestType,
    field,
  };
  const { mutate, isPending, error } = useMutation({
    mutationFn: async () =>
      download('tickets.csv', await api.get('/v1/ticket-export/table', { query }), 'text/csv'),
  });
  if (!useMe().can('ticket.export')) return null;
  return (
    <>
      {error ? (
        <Text size="xs" c="red" role="alert">
          {errorText(error, t)}
        </Text>
      ) : null}
      <Button size="xs" variant="default" loading={isPending} onClick={() => mutate()}>
        {s('export')}
      </Button>
    </>
  );
};
