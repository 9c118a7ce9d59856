/** The warnings from the check of an upgrade's plan. */

import { Alert, List, Text } from '@mantine/core';
import { useSiteNames } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { useNumber } from '../../../parts/number.ts';
import type { UpgradeDetail } from './queries.ts';

export const PlanWarnings = ({ warnings }: Pick<UpgradeDetail, 'warnings'>) => {
  const named = useSiteNames();
  const t = useT();
  const digits = useNumber();
  if (!warnings || warnings.total === 0) return null;
  const { items, total } = warnings;
  return (
    <Alert color="yellow" title={t('planWarnings.title')} role="note">
      <List size="sm" spacing={4}>
        {items.map(({ path, code, message, remedy }) => (
          <List.Item key={`${path} ${code} ${message}`}>
            {named(message)}
            <Text size="sm" c="dimmed">
              {remedy}
            </Text>
          </List.Item>
        ))}
      </List>
      {total > items.length ? (
        <Text size="sm">{t('planWarnings.more', { count: digits(total - items.length) })}</Text>
      ) : null}
    </Alert>
  );
};

export const FoldedWarnings = ({ warnings }: Pick<UpgradeDetail, 'warnings'>) => {
  const t = useT();
  return warnings?.total ? (
    <Fold label={t('planWarnings.count', { count: warnings.total })}>
      <PlanWarnings warnings={warnings} />
    </Fold>
  ) : null;
};
