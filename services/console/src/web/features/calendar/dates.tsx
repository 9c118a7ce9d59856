/** The dates that an import removes from a calendar and adds to it, and what it ignored. */
import { Alert, List, Stack, Text } from '@mantine/core';
import { useLang, useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import type { Planned } from './queries.ts';

const said = words({
  removed: [(count: number) => `删除 ${count} 个日期`, (count: number) => `Dates removed: ${count}`],
  added: [(count: number) => `新增 ${count} 个日期`, (count: number) => `Dates added: ${count}`],
});

export const ChangedDates = ({
  planned: { removed = [], added = [], ignored = [] },
}: {
  planned: Planned;
}) => {
  const w = useWords(said);
  const isChinese = useLang().lang === 'zh-CN';
  const list = (title: (count: number) => string, color: string, dates: typeof removed) =>
    dates.length === 0 ? null : (
      <Alert color={color} title={title(dates.length)} role="group">
        <List size="sm" style={{ columnWidth: '15em' }}>
          {dates.map(({ date, kind, name, nameZh }) => (
            <List.Item key={`${date} ${kind}`}>
              {date} {isChinese ? (nameZh ?? name) : name}
            </List.Item>
          ))}
        </List>
      </Alert>
    );
  return (
    <Stack gap="xs">
      {list(w.removed, 'orange', removed)}
      {list(w.added, 'gray', added)}
      {ignored.map(({ message, zh }) => (
        <Text key={message} size="sm">
          {isChinese ? zh : message}
        </Text>
      ))}
    </Stack>
  );
};
