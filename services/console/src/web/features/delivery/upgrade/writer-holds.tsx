/** Who was kept from writing at a site, and when. */
import { Alert, List } from '@mantine/core';
import { holdText } from '@perennial/domain/delivery/upgrade/writer-hold/text';
import { useLocale } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import type { SiteUpgrade } from './queries.ts';

export const WriterHolds = ({ site: { writerHolds = [] } }: { site: SiteUpgrade }) => {
  const locale = useLocale();
  const instant = useInstant();
  return writerHolds.map((hold) => {
    const { period, details } = holdText(hold, locale, instant);
    return (
      <Alert key={hold.from} color={hold.failure ? 'red' : undefined} role="note" title={period}>
        <List size="sm" style={{ overflowWrap: 'anywhere' }}>
          {details.map((line) => (
            <List.Item key={line}>{line}</List.Item>
          ))}
        </List>
      </Alert>
    );
  });
};
