/** Changes to the past, each with a link to the approval that the customer's owner signs. */
import { Badge, Card, Group, Stack, Text, Title } from '@mantine/core';
import type { ConcessionFact } from '@perennial/domain/contracts/concession/rules';
import type { ConcessionState } from '@perennial/domain/contracts/concession/schema';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { useLocale } from '../i18n/hooks.ts';
import { SubjectLink } from './subject-link.tsx';

type Item = Pick<ConcessionFact, 'approval' | 'statement'> & {
  state?: ConcessionState;
  signedBy?: { name: string } | undefined;
};

export const ConcessionStatement = ({ statement }: Pick<Item, 'statement'>) => (
  <Text size="sm" style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}>
    {statement[useLocale()]}
  </Text>
);

export const Concessions = ({ items = [] }: { items: readonly Item[] | undefined }) => {
  const t = concessionMessages(useLocale());
  if (items.length === 0) return null;
  return (
    <Stack gap="sm">
      <Title order={2} size="h5">
        {t('title')}
      </Title>
      <Text size="sm" c="dimmed">
        {t('lead')}
      </Text>
      {items.map(({ approval, statement, state = 'applied', signedBy }) => (
        <Card key={approval} withBorder padding="sm" component="article" aria-label={approval}>
          <Group justify="space-between" mb="xs">
            <SubjectLink type="approval" id={approval} />
            <Badge variant="light" color={state === 'pending' ? 'orange' : 'gray'} tt="none">
              {[t(`state.${state}`), signedBy?.name].filter(Boolean).join(' · ')}
            </Badge>
          </Group>
          <ConcessionStatement statement={statement} />
        </Card>
      ))}
    </Stack>
  );
};
