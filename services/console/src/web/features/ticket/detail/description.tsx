/** What was reported, in the words of whoever did, with the files that came along. */
import { Anchor, Group, Paper, Text } from '@mantine/core';
import { Instant } from '../../../parts/instant.tsx';
import { useWords } from '../../../words/lang.tsx';
import { words } from '../../../words/words.ts';
import type { Ticket } from '../queries.ts';

const said = words({
  label: ['报告内容', 'What was reported'],
  data: ['涉及数据：', 'Data concerned:'],
  file: [(n: number) => `附件 ${n}`, (n: number) => `File ${n}`],
});

export const Report = ({ ticket }: { ticket: Ticket }) => {
  const w = useWords(said);
  const { no, requester, openedAt, description, attachments, context } = ticket;
  return (
    <Paper withBorder p="sm" component="section" aria-label={w.label}>
      <Text size="xs" c="dimmed">
        <Instant at={openedAt} /> · {requester.name}
      </Text>
      <Text size="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
        {description}
      </Text>
      {context.dataScope ? (
        <Text size="sm">
          {w.data} {context.dataScope}
        </Text>
      ) : null}
      {attachments.length > 0 ? (
        <Group gap="sm" mt={4}>
          {attachments.map((sha256, i) => (
            <Anchor key={sha256} size="sm" download href={`/v1/tickets/${no}/attachments/${sha256}`}>
              {w.file(i + 1)}
            </Anchor>
          ))}
        </Group>
      ) : null}
    </Paper>
  );
};
