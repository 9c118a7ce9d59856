/** On a regulation's page: its controlled documents and courses, down to each reader and trainee. */
import { Badge, Group, Stack, Text } from '@mantine/core';
import type { AffectedItem } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useMessages } from '../../../i18n/hooks.ts';
import { Section } from '../../../parts/section.tsx';
import { ItemLink } from './item-link.tsx';

export const Affected = ({ items }: { items: readonly AffectedItem[] }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  return (
    <Section title={s('affected')}>
      {items.map(({ kind: type, id, title, state, people }) => {
        const kind = type === 'document' ? 'reading' : type;
        const waiting = people.filter(({ doneAt }) => !doneAt).map(({ name }) => name);
        const done = people.length - waiting.length;
        return (
          <Stack key={id} gap={2}>
            <Group justify="space-between" wrap="nowrap">
              <ItemLink kind={kind} title={title} item={id} revision={1} />
              <Badge variant="light" color={state === 'open' ? 'orange' : 'teal'} miw="max-content">
                {r(`affected.${state}`)}
              </Badge>
            </Group>
            <Text size="xs" c="dimmed" lineClamp={3}>
              {[
                people.length > 0 && s(`progress.${kind}`, { done, total: people.length }),
                waiting.length > 0 && s('waitingFor', { names: waiting.join(', ') }),
              ]
                .filter(Boolean)
                .join(' · ')}
            </Text>
          </Stack>
        );
      })}
    </Section>
  );
};
