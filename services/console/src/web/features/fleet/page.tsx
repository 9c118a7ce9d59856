/** The fleet and its upgrades, a tab for each question: what goes on, what is installed, when it may change, who knows. */
import { Stack } from '@mantine/core';
import { getRouteApi } from '@tanstack/react-router';
import { pageNames } from '../../app/pages.ts';
import { PageTabs, type Part } from '../../parts/page-tabs.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { Notices } from '../change-notice/tab.tsx';
import { UpgradeList } from '../upgrade/list.tsx';
import { type FleetTab, fleetTabs } from './search.ts';
import { Versions } from './versions.tsx';
import { Windows } from './windows.tsx';

const said = words({
  upgrades: ['升级任务', 'Upgrades'],
  versions: ['版本分布', 'Versions'],
  windows: ['维护窗口与冻结期', 'Windows and freezes'],
  notices: ['变更预告', 'Change notices'],
});

const parts: Record<FleetTab, Part> = {
  upgrades: { needs: 'upgrade.read', content: UpgradeList },
  versions: { needs: 'fleet.read', content: Versions },
  windows: { needs: 'fleet.read', content: Windows },
  notices: { needs: 'change.read', content: Notices },
};

const { useSearch, useNavigate } = getRouteApi('/upgrades');

export const UpgradesPage = () => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const { tab } = useSearch();
  const navigate = useNavigate();
  return (
    <Stack>
      <PageTitle title={names.upgrades} />
      <PageTabs
        {...{ parts, tab, names: w, all: fleetTabs }}
        onChange={(chosen) => void navigate({ search: { tab: chosen } })}
      />
    </Stack>
  );
};
