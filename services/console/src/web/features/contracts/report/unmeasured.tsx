import { Alert, List } from '@mantine/core';
import { unlistedLines } from '@perennial/compose/unmeasured';
import { openingMessages } from '@perennial/messages/contracts/opening';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import type { Quarterly } from './queries.ts';

export const Unmeasured = ({ report }: { report: Quarterly['report'] }) => {
  const [o, locale, nameOf] = [useMessages(openingMessages), useLocale(), useNameOf()];
  const lines = unlistedLines(report, locale, (id) => nameOf('modules', id) ?? id);
  return lines.length > 0 ? (
    <Alert color="gray" role="note" title={o('section')}>
      <List size="sm" translate="no">
        {lines.map((line) => (
          <List.Item key={line}>{line}</List.Item>
        ))}
      </List>
    </Alert>
  ) : null;
};
