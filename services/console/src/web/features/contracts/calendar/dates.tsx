/** The dates that an import removes from a calendar and adds to it, and what it ignored. */

import { Alert, List, Stack, Text } from '@mantine/core';
import { localName } from '@perennial/messages/format/name';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import type { ImportResult } from './queries.ts';

export const ChangedDates = ({
  planned: { removed = [], added = [], ignored = [] },
}: {
  planned: ImportResult;
}) => {
  const t = useT();
  const locale = useLocale();
  const list = (change: 'added' | 'removed', color: string, dates: typeof removed) =>
    dates.length === 0 ? null : (
      <Alert color={color} title={t(`calendarImport.${change}`, { count: dates.length })} role="group">
        <List size="sm" style={{ columnWidth: '15em' }}>
          {dates.map(({ date, kind, name, nameZh }) => (
            <List.Item key={`${date} ${kind}`}>
              {date} {localName({ name, nameZh }, locale)}
            </List.Item>
          ))}
        </List>
      </Alert>
    );
  return (
    <Stack gap="xs">
      {list('removed', 'orange', removed)}
      {list('added', 'gray', added)}
      {ignored.map(({ message }) => (
        <Text key={message} size="sm">
          {message}
        </Text>
      ))}
    </Stack>
  );
};
