import { named, t } from '@perennial/cli-kit/language';
import { formatDuration, formatTime, joined, lines } from '@perennial/cli-kit/output/format';
import type { SiteOutcome } from '@perennial/client/client';
import { isEventful } from '@perennial/domain/delivery/upgrade/report/attempts';
import { withoutControls } from '@perennial/domain/text/rules';

/** Not a table, whose cells would cut the reasons. */
export const attemptsText = ({ site, siteName = site, attempts = [] }: SiteOutcome): string | false =>
  isEventful(attempts) &&
  lines(
    t('upgrade.attempts', { site: siteName }),
    ...attempts.flatMap(({ startedAt, endedAt, outcome, downtimeMs, reason }, i) => [
      joined(
        ' · ',
        `${i + 1}. ${joined(' – ', formatTime(startedAt), formatTime(endedAt))}`,
        outcome === 'postponed' ? t('upgrade.postponed') : named('siteState', outcome ?? 'running'),
        downtimeMs > 0 && t('upgrade.offlineFor', { time: formatDuration(downtimeMs) }),
      ),
      reason && withoutControls(reason).replace(/^/gm, '   '),
    ]),
  );
