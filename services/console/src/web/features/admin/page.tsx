/** The administration page. Each tab belongs to its own feature. */

import { Stack } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../api/me.ts';
import { useT } from '../../i18n/hooks.ts';
import { PageTabs, type Part } from '../../parts/page-tabs.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Failed } from '../../parts/state.tsx';
import { Audit } from '../audit/index.ts';
import { Calendars } from '../calendar/index.ts';
import { Deliveries } from '../delivery/index.ts';
import { Keys } from '../key/index.ts';
import { People } from '../people/index.ts';
import { RegisterImport } from '../register/index.ts';
import { System } from '../system/index.ts';
import { Webhooks } from '../webhook/index.ts';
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
  // Customers' users may read some of this data, but on other pages.
  if (customer !== undefined) return <Failed error={new ApiError(403, undefined)} />;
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
