import { Group, Kbd, Stack, Switch, Table, Text } from '@mantine/core';
import { useMe } from '../features/identity/me.ts';
import { Dialog } from '../parts/dialog.tsx';
import { useWords } from '../words/lang.tsx';
import { words } from '../words/words.ts';
import { useKeysChoice } from './keys.ts';
import { menuFor, pageNames } from './pages.ts';

const said = words({
  title: ['快捷键', 'Keys'],
  search: ['搜索与跳转', 'Search and go anywhere'],
  new: ['新建工单', 'New ticket'],
  rows: ['下一行、上一行', 'Next and previous row'],
  open: ['打开所选行', 'Open the row'],
  help: ['显示本帮助', 'This help'],
  on: ['启用单键快捷键', 'Single keys work'],
  why: [
    '使用语音输入时建议关闭。',
    'Switch them off where you speak to the machine: a word may hold any key.',
  ],
});

export const KeysHelp = ({ onClose }: { onClose: () => void }) => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const [on, setOn] = useKeysChoice();
  const me = useMe();
  const rows: [keys: string[], what: string][] = [
    [['Ctrl', 'K'], w.search],
    [['c'], w.new],
    [['j', 'k'], w.rows],
    [['Enter'], w.open],
    ...menuFor(me).map(({ key, name }): [string[], string] => [['g', key], names[name]]),
    [['?'], w.help],
  ];
  return (
    <Dialog opened onClose={onClose} title={w.title}>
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
        <Switch checked={on} onChange={(event) => setOn(event.currentTarget.checked)} label={w.on} />
        <Text size="xs" c="dimmed">
          {w.why}
        </Text>
      </Stack>
    </Dialog>
  );
};
