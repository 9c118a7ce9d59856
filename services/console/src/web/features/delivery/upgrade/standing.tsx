/** What an upgrade's page says first: who is offline, and how many sites are done. */

import { Alert, Text } from '@mantine/core';
import type { UpgradeProgress } from '@perennial/client/client';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';

export const Standing = ({ progress: { atWork, sites } }: { progress: UpgradeProgress }) => {
  const t = useT();
  const nameOf = useNameOf();
  // Nobody works at the site of a rehearsal.
  const offline = atWork
    .flatMap(({ site, wave, downSince }) => (wave > 0 && downSince ? { site, downSince } : []))
    .sort((a, b) => Date.parse(a.downSince) - Date.parse(b.downSince));
  return (
    <>
      {offline.length > 0 ? (
        <Alert color="red" title={t('upgrade.offline')} role="status">
          {offline.map(({ site, downSince }) => (
            <Text key={site} size="sm">
              {nameOf('sites', site)} · {t('upgradeSite.since')} <Instant at={downSince} />
            </Text>
          ))}
        </Alert>
      ) : null}
      {sites.total > 0 ? (
        <Text size="sm" fw={600}>
          {t('upgrade.sitesDone', { done: sites.done, all: sites.total })}
        </Text>
      ) : null}
    </>
  );
};
