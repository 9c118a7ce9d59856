/** The administration page: a side navigation, and the section that belongs to another feature. */

import { NativeSelect, Stack, Text, UnstyledButton } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import type { Action } from '@perennial/domain/platform/access/matrix';
import { setupMessages } from '@perennial/messages/platform/setup';
import {
  IconActivityHeartbeat,
  IconAdjustments,
  IconArchive,
  IconArrowsExchange,
  IconBuilding,
  IconCalendar,
  IconCalendarTime,
  IconChecklist,
  IconDots,
  IconFileImport,
  IconHistory,
  IconKey,
  IconLock,
  IconMailForward,
  IconMapPin,
  IconPlugConnected,
  IconPuzzle,
  IconSearch,
  IconUser,
  IconUsersGroup,
  IconWebhook,
  type TablerIcon,
} from '@tabler/icons-react';
import { getRouteApi, Link } from '@tanstack/react-router';
import { type ComponentType, useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed } from '../../../parts/state.tsx';
import { Calendars } from '../../contracts/calendar/index.ts';
import {
  Customers,
  Groups,
  Interfaces,
  Modules,
  RegisterImport,
  Rotas,
  Sites,
  Synonyms,
} from '../../customers/register/index.ts';
import { Channels } from '../../desk/channel/index.ts';
import { Audit } from '../audit/index.ts';
import { FirstRun } from '../first-run/index.ts';
import { Keys } from '../key/index.ts';
import { Deliveries } from '../notification/index.ts';
import { People, PersonPage } from '../people/index.ts';
import { RetentionSettings } from '../retention/index.ts';
import { Secrets } from '../secret/index.ts';
import { System } from '../system/index.ts';
import { VendorSettings } from '../vendor/index.ts';
import { Webhooks } from '../webhook/index.ts';
import classes from './page.module.css';
import { type AdminTab, adminTabs } from './search.ts';

const areas = ['team', 'customers', 'integrations', 'operations'] as const;

type Part = [area: (typeof areas)[number], needs: Action, icon: TablerIcon, content: ComponentType];

const parts: Record<AdminTab, Part> = {
  people: ['team', 'person.read', IconUser, People],
  groups: ['team', 'register.read', IconUsersGroup, Groups],
  rotas: ['team', 'register.read', IconCalendarTime, Rotas],
  calendars: ['team', 'calendar.read', IconCalendar, Calendars],
  vendor: ['team', 'vendor.read', IconAdjustments, VendorSettings],
  customers: ['customers', 'register.read', IconBuilding, Customers],
  sites: ['customers', 'register.read', IconMapPin, Sites],
  modules: ['customers', 'register.read', IconPuzzle, Modules],
  interfaces: ['customers', 'register.read', IconArrowsExchange, Interfaces],
  channels: ['integrations', 'channel.read', IconPlugConnected, Channels],
  import: ['integrations', 'register.write', IconFileImport, RegisterImport],
  keys: ['integrations', 'key.manage', IconKey, Keys],
  secrets: ['integrations', 'secret.manage', IconLock, Secrets],
  webhooks: ['integrations', 'register.read', IconWebhook, Webhooks],
  synonyms: ['operations', 'register.read', IconSearch, Synonyms],
  deliveries: ['operations', 'delivery.read', IconMailForward, Deliveries],
  retention: ['operations', 'retention.read', IconArchive, RetentionSettings],
  audit: ['operations', 'audit.read', IconHistory, Audit],
  system: ['operations', 'system.read', IconActivityHeartbeat, System],
  start: ['operations', 'person.manage', IconChecklist, FirstRun],
};

/** What the short menu shows at first. */
const everyday: readonly AdminTab[] = ['people', 'vendor', 'channels', 'import', 'start'];

const { useSearch, useNavigate } = getRouteApi('/admin');

const Content = ({ tab, person }: { tab: AdminTab; person: string | undefined }) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const [, , , Part] = parts[tab];
  if (tab === 'start') return <Part />;
  if (tab === 'people' && person !== undefined) return <PersonPage id={person} />;
  return (
    <Stack>
      <PageTitle title={t(`adminTab.${tab}`)} />
      <Text size="sm" c="dimmed" mt={-12}>
        {s(`about.${tab}`)}
      </Text>
      <Part />
    </Stack>
  );
};

export const AdminPage = () => {
  const t = useT();
  const s = useMessages(setupMessages);
  const { customer, can, services } = useMe();
  const [isExpanded, setExpanded] = useState(false);
  const { tab, person } = useSearch();
  const navigate = useNavigate();
  const open = adminTabs.filter((one) => can(parts[one][1]));
  const shown = open.find((one) => one === tab) ?? open[0];
  // Customers' users may read some of this data, but on other pages.
  if (customer !== undefined || shown === undefined) return <Failed error={new ApiError(403, undefined)} />;
  const isShort = services !== undefined && !isExpanded && everyday.includes(shown);
  const groupsOf = (listed: readonly AdminTab[]) =>
    areas
      .map((area) => ({ name: s(`area.${area}`), tabs: listed.filter((one) => parts[one][0] === area) }))
      .filter(({ tabs }) => tabs.length > 0);
  return (
    <div className={classes.layout}>
      <Stack component="nav" aria-label={t('page.admin')} visibleFrom="md" gap="md">
        {groupsOf(open.filter((one) => !isShort || everyday.includes(one))).map(({ name, tabs }) => (
          <Stack key={name} gap={2}>
            <Text size="xs" c="dimmed" fw={500} px={8} py={2}>
              {name}
            </Text>
            {tabs.map((one) => {
              const [, , Icon] = parts[one];
              return (
                <Link
                  key={one}
                  to="/admin"
                  search={{ tab: one }}
                  className={classes.link}
                  data-current={one === shown || undefined}
                >
                  <Icon size={16} stroke={1.75} aria-hidden />
                  {t(`adminTab.${one}`)}
                </Link>
              );
            })}
          </Stack>
        ))}
        {isShort ? (
          <UnstyledButton className={classes.link} onClick={() => setExpanded(true)}>
            <IconDots size={16} stroke={1.75} aria-hidden />
            {t('shell.moreSettings')}
          </UnstyledButton>
        ) : null}
      </Stack>
      <NativeSelect
        hiddenFrom="md"
        aria-label={t('page.admin')}
        data={groupsOf(open).map(({ name, tabs }) => ({
          group: name,
          items: choicesOf(tabs, (one) => t(`adminTab.${one}`)),
        }))}
        value={shown}
        onChange={({ currentTarget }) =>
          void navigate({ search: { tab: open.find((one) => one === currentTarget.value) } })
        }
      />
      <div key={shown}>
        <Content tab={shown} person={person} />
      </div>
    </div>
  );
};
