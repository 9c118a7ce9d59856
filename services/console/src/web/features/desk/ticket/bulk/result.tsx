import { Button, Group, Stack, Table, Text } from '@mantine/core';
import type { BulkResult } from '@perennial/client/client';
import { useT } from '../../../../i18n/hooks.ts';

/** What became of each ticket, failures first. */
export const Results = ({ result, onClose }: { result: BulkResult; onClose: () => void }) => {
  const t = useT();
  const { succeeded, failed, items } = result;
  return (
    <Stack gap="sm">
      <Text size="sm" fw={600} role="status">
        {t('bulk.result', { succeeded, failed })}
      </Text>
      <Table fz="sm">
        <Table.Tbody>
          {items
            .toSorted((a, b) => Number(a.ok) - Number(b.ok))
            .map(({ no, error }) => (
              <Table.Tr key={no}>
                <Table.Th scope="row" w={90} fw={500}>
                  {no}
                </Table.Th>
                <Table.Td c={error ? 'red' : 'dimmed'}>{error?.message ?? t('bulk.done')}</Table.Td>
              </Table.Tr>
            ))}
        </Table.Tbody>
      </Table>
      <Group justify="flex-end">
        <Button autoFocus onClick={onClose}>
          {t('bulk.finish')}
        </Button>
      </Group>
    </Stack>
  );
};
