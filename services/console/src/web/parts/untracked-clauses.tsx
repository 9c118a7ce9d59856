/** The clauses that a contract keeps as text. */
import { Stack, Text, Title } from '@mantine/core';
import { reminderText } from '@perennial/compose/contract-terms';
import type { OtherClause } from '@perennial/domain/contracts/contract/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { useLocale, useMessages } from '../i18n/hooks.ts';

export const UntrackedClauses = ({ clauses }: { clauses: readonly OtherClause[] }) => {
  const c = useMessages(contractTermsMessages);
  const locale = useLocale();
  return (
    <Stack gap="xs">
      <Title order={2} size="h5">
        {c('untracked')}
      </Title>
      <Text size="xs" c="dimmed">
        {c('untrackedHint')}
      </Text>
      {clauses.map(({ title, text, reminder }) => (
        <div key={title}>
          <Title order={3} size="h6" translate="no">
            {title}
          </Title>
          <Text size="sm" translate="no" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
            {text}
          </Text>
          {reminder ? (
            <Text size="xs" c="dimmed">
              {c('reminder')} · {reminderText(reminder, locale)}
            </Text>
          ) : null}
        </div>
      ))}
    </Stack>
  );
};
