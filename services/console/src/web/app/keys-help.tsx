import { Group, Kbd, Stack, Switch, Table, Text } from '@mantine/core';
import { useMe } from '../api/me.ts';
import { useT } from '../i18n/hooks.ts';
import { Dialog } from '../parts/dialog.tsx';
import { useKeysChoice } from './keys.ts';
import { pagesFor } from './pages.ts';

export const KeysHelp = ({ onClose }: { onClose: () => void }) => {
  const t = useT();
  const [on, setOn] = useKeysChoice();
  const me = useMe();
  const rows: [keys: string[], what: string][] = [
    [['Ctrl', 'K'], t('common.search')],
    [['c'], t('shortcuts.newTicket')],
    [['j', 'k'], t('shortcuts.moveRow')],
    [['Enter'], t('shortcuts.openRow')],
    ...pagesFor(me)
      .filter(({ key }) => key)
      .map(({ key = '', name }): [string[], string] => [['g', key], t(`page.${name}`)]),
    [['?'], t('shortcuts.help')],
  ];
  return (
    <Dialog opened onClose={onClose} title={t('common.keyboardShortcuts')}>
      <Stack>
        <Table fz="sm" verticalSpacing={4}>
          <Table.Tbody>
            {rows.map(([keys, what]) => (
              <Table.Tr key={what}>
                <Table.Th scope="row" fw={500}>
                  {what}
                </Table.Th>
                <Table.Td>
                  <Group gap={4}>
                    {keys.map((key) => (
                      <Kbd key={key}>{key}</Kbd>
                    ))}
                  </Group>
                </Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
        <Switch
          checked={on}
          onChange={(event) => setOn(event.currentTarget.checked)}
          label={t('shortcuts.enable')}
        />
        <Text size="xs" c="dimmed">
          {t('shortcuts.enableHint')}
        </Text>
      </Stack>
    </Dialog>
  );
};
