import { t } from '@perennial/cli-kit/language';
import { formatTime, lines } from '@perennial/cli-kit/output/format';
import type { RollbackLoss, SafetyCopy } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';

export const copyText = (site: string, { at, location, caveats }: SafetyCopy): string =>
  lines(
    location
      ? oneLine(t('upgrade.copy.saved', { site, time: formatTime(at), location }))
      : t('upgrade.copy.none', { site, time: formatTime(at) }),
    ...caveats.map((caveat) => `  - ${oneLine(caveat)}`),
  );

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
