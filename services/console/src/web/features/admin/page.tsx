/** Administration, a tab for each part. */

import { Stack } from '@mantine/core';
import { getRouteApi } from '@tanstack/react-router';
import { Problem } from '../../api/http.ts';
import { useT } from '../../i18n/hooks.ts';
import { PageTabs, type Part } from '../../parts/page-tabs.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Failed } from '../../parts/state.tsx';
import { Audit } from '../audit/tab.tsx';
import { Calendars } from '../calendar/tab.tsx';
import { Deliveries } from '../delivery/tab.tsx';
import { useMe } from '../identity/me.ts';
import { Keys } from '../key/tab.tsx';
import { People } from '../people/tab.tsx';
import { RegisterImport } from '../register/tab.tsx';
import { System } from '../system/tab.tsx';
import { Webhooks } from '../webhook/tab.tsx';
import { type AdminTab, adminTabs } from './search.ts';

const parts: Record<AdminTab, Part> = {
  people: { needs: 'person.read', content: People },
  import: { needs: 'register.write', content: RegisterImport },
  keys: { needs: 'key.manage', content: Keys },
  webhooks: { needs: 'register.read', content: Webhooks },
  deliveries: { needs: 'delivery.read', content: Deliveries },
  calendars: { needs: 'calendar.read', content: Calendars },
  audit: { needs: 'audit.read', content: Audit },
  system: { needs: 'system.read', content: System },
};

const { useSearch, useNavigate } = getRouteApi('/admin');

export const AdminPage = () => {
  const t = useT();
  const { customer } = useMe();
  const { tab } = useSearch();
  const navigate = useNavigate();
  // People of a customer may read some of it, and find that elsewhere.
  if (customer !== undefined) return <Failed error={new Problem(403, {})} />;
  return (
    <Stack>
      <PageTitle title={t('page.admin')} />
      <PageTabs
        {...{ parts, tab, all: adminTabs }}
        nameOf={(one) => t(`adminTab.${one}`)}
        onChange={(chosen) => void navigate({ search: { tab: chosen } })}
      />
    </Stack>
  );
};
