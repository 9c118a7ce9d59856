/** The upgrades page, with tabs for upgrades, versions, windows and change notices. */

import { Stack } from '@mantine/core';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { IconPlus } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTabs, type Part } from '../../../parts/page-tabs.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Notices } from '../../contracts/change-notice/index.ts';
import { NewRelease } from '../../customers/upgrade-setup/index.ts';
import { UpgradeList } from '../upgrade/index.ts';
import { type FleetTab, fleetTabs } from './search.ts';
import { Versions } from './versions.tsx';
import { Windows } from './windows.tsx';

const parts: Record<FleetTab, Part> = {
  upgrades: { needs: 'upgrade.read', content: UpgradeList },
  versions: { needs: 'fleet.read', content: Versions },
  windows: { needs: 'fleet.read', content: Windows },
  notices: { needs: 'change.read', content: Notices },
};

const { useSearch, useNavigate } = getRouteApi('/upgrades');

export const UpgradesPage = () => {
  const [t, u] = [useT(), useMessages(upgradeSetupMessages)];
  const { can } = useMe();
  const { tab } = useSearch();
  const navigate = useNavigate();
  return (
    <Stack>
      <PageTitle
        title={t('page.upgrades')}
        actions={
          <>
            {can('register.write') || can('upgrade.plan') ? (
              <ButtonLink to="/upgrades/setup" size="xs" variant="default">
                {u('title')}
              </ButtonLink>
            ) : null}
            {can('upgrade.plan') ? (
              <>
                <ButtonLink
                  to="/upgrades/new"
                  size="xs"
                  variant="default"
                  leftSection={<IconPlus size={16} stroke={1.75} />}
                >
                  {t('launch.upgrade')}
                </ButtonLink>
                <NewRelease variant="filled" />
              </>
            ) : null}
          </>
        }
      />
      <PageTabs
        parts={parts}
        tab={tab}
        all={fleetTabs}
        nameOf={(one) => t(`fleetTab.${one}`)}
        onChange={(chosen) => void navigate({ search: { tab: chosen } })}
      />
    </Stack>
  );
};
