/** What the check of an upgrade's plan leaves to whoever signs it. */
import { Alert, List, Text } from '@mantine/core';
import { useNumber } from '../../parts/number.ts';
import { useLang, useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import type { Upgrade } from './queries.ts';

const said = words({
  title: ['方案检查的提示，签署前请阅读', 'Warnings of the plan’s check, to be read before signing'],
  more: [(count: string) => `另有 ${count} 条未列出`, (count: string) => `and ${count} more`],
});

export const PlanWarnings = ({ warnings }: Pick<Upgrade, 'warnings'>) => {
  const w = useWords(said);
  const { lang } = useLang();
  const digits = useNumber();
  if (!warnings || warnings.total === 0) return null;
  const { items, total } = warnings;
  return (
    <Alert color="yellow" title={w.title} role="note">
      <List size="sm" spacing={4}>
        {items.map(({ path, code, zh, ...en }) => {
          const { message, remedy } = lang === 'zh-CN' ? zh : en;
          return (
            <List.Item key={`${path} ${code} ${en.message}`}>
              {message}
              <Text size="sm" c="dimmed">
                {remedy}
              </Text>
            </List.Item>
          );
        })}
      </List>
      {total > items.length ? <Text size="sm">{w.more(digits(total - items.length))}</Text> : null}
    </Alert>
  );
};
