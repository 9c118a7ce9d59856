import { t } from '@perennial/cli-kit/language';
import { formatTime, lines } from '@perennial/cli-kit/output/format';
import type { RollbackLoss } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';

export const lossText = (
  state: 'held' | 'discarded',
  site: string,
  { since, countedAt, discards = [], backup }: RollbackLoss,
): string =>
  lines(
    t(`upgrade.loss.${state}`, { site, since: formatTime(since), until: formatTime(countedAt) }),
    ...discards.map((line) => `  - ${oneLine(line)}`),
    backup && `  ${oneLine(t('upgrade.loss.backup', { backup }))}`,
  );
