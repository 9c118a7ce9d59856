import { Button, Text } from '@mantine/core';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useMutation } from '@tanstack/react-query';
import { api } from '../../../../api/client.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { download } from '../../../../parts/download.ts';
import { errorText } from '../../../../parts/state.tsx';
import { statesOf, type TicketsSearch } from './search.ts';

/** Downloads every ticket that the list's filters select. */
export const ExportButton = ({ search }: { search: TicketsSearch }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const { closed: _, level, ...filter } = search;
  const query = { ...filter, state: statesOf(search).join(), level: level?.join(), format: 'xlsx' } as const;
  const { mutate, isPending, error } = useMutation({
    mutationFn: async () =>
      download(
        'tickets.xlsx',
        await api.get('/v1/ticket-export/table', { query }),
        'application/octet-stream',
      ),
  });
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
