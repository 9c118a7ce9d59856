/** The frame of every page: menu, search, language, colour scheme and account. */

import {
  ActionIcon,
  Anchor,
  AppShell,
  Burger,
  Button,
  Group,
  Kbd,
  Menu,
  Text,
  UnstyledButton,
  useMantineColorScheme,
} from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import {
  IconBell,
  IconContrast,
  IconHelp,
  IconKey,
  IconKeyboard,
  IconLock,
  IconLogout,
  IconSearch,
  IconUserCircle,
  IconUserShield,
} from '@tabler/icons-react';
import { Link, Outlet, useLocation, useRouterState } from '@tanstack/react-router';
import { lazy, Suspense, useState } from 'react';
import { useMe } from '../api/me.ts';
import { Phone } from '../features/desk/inbound/phone.tsx';
import { manualPageFor } from '../features/platform/manual/screens.ts';
import { useLocale, useT } from '../i18n/hooks.ts';
import { chooseLang } from '../i18n/lang.ts';
import logo from '../icon.svg';
import { DemoTour } from '../parts/demo/slots.tsx';
import { PathLink } from '../parts/links.tsx';
import { signOut } from './access-error.tsx';
import { HolidayWarning } from './holiday-warning.tsx';
import { useKeys } from './keys.ts';
import { AreaTabs, MainMenu } from './menu.tsx';
import { SessionWatch } from './session-watch.tsx';
import classes from './shell.module.css';

const Palette = lazy(async () => ({ default: (await import('./palette.tsx')).Palette }));
const KeysHelp = lazy(async () => ({ default: (await import('./keys-help.tsx')).KeysHelp }));
const PreferredChannel = lazy(async () => ({
  default: (await import('./preferred-channel.tsx')).PreferredChannel,
}));
const CustomerAccess = lazy(async () => ({
  default: (await import('./customer-access.tsx')).CustomerAccess,
}));
const AccountSecurity = lazy(async () => ({
  default: (await import('./account-security.tsx')).AccountSecurity,
}));

const icon = { 'size': 17, 'stroke': 1.75, 'aria-hidden': true };

const useManualPath = (): string => {
  const isCustomer = useMe().customer !== undefined;
  return useLocation({
    select: ({ pathname, search }) =>
      `/manual/${manualPageFor({ pathname, tab: search.tab, isCustomer }) ?? ''}`,
  });
};

const AccountMenu = ({ onHelp }: { onHelp: () => void }) => {
  const t = useT();
  const me = useMe();
  const manualPath = useManualPath();
  const [choosing, choice] = useDisclosure();
  const [isAccessOpen, access] = useDisclosure();
  const [isSecurityOpen, security] = useDisclosure();
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button
          variant="subtle"
          color="gray"
          size="compact-sm"
          flex="none"
          translate="no"
          leftSection={<IconUserCircle {...icon} />}
        >
          <Text span inherit truncate maw="min(10rem, 18vw)" title={me.name}>
            {me.name}
          </Text>
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Label>{me.roles.map((role) => t(`role.${role}`)).join(' · ')}</Menu.Label>
        {me.session?.codeOnly ? null : (
          <>
            <Menu.Item component="a" href="/sign-in" leftSection={<IconUserShield {...icon} />}>
              {t('shell.account')}
            </Menu.Item>
            <Menu.Item onClick={security.open} leftSection={<IconLock {...icon} />}>
              {t('shell.security')}
            </Menu.Item>
            <Menu.Item onClick={choice.open} leftSection={<IconBell {...icon} />}>
              {t('shell.notifications')}
            </Menu.Item>
          </>
        )}
        {me.can('key.authorise') ? (
          <Menu.Item onClick={access.open} leftSection={<IconKey {...icon} />}>
            {t('common.customerAccess')}
          </Menu.Item>
        ) : null}
        <Menu.Item component={PathLink} path={manualPath} leftSection={<IconHelp {...icon} />}>
          {t('shell.manual')}
        </Menu.Item>
        <Menu.Item onClick={onHelp} leftSection={<IconKeyboard {...icon} />}>
          {t('common.keyboardShortcuts')}
        </Menu.Item>
        <Menu.Item onClick={() => void signOut()} leftSection={<IconLogout {...icon} />}>
          {t('shell.signOut')}
        </Menu.Item>
      </Menu.Dropdown>
      {isAccessOpen ? (
        <Suspense>
          <CustomerAccess onClose={access.close} />
        </Suspense>
      ) : null}
      {isSecurityOpen ? (
        <Suspense>
          <AccountSecurity onClose={security.close} />
        </Suspense>
      ) : null}
      {choosing ? (
        <Suspense>
          <PreferredChannel onClose={choice.close} />
        </Suspense>
      ) : null}
    </Menu>
  );
};

/** Customers deal with the vendor, so they see its name and logo in place of the product's. */
const Brand = () => {
  const { customer, vendorName, logoUrl } = useMe();
  if (customer !== undefined && (vendorName || logoUrl))
    return (
      <Link to="/" className={`${classes.brand} ${classes.vendor}`} translate="no">
        {logoUrl ? <img src={logoUrl} alt="" height={28} /> : null}
        <Text span inherit lineClamp={2}>
          {vendorName ?? '常年 Perennial'}
        </Text>
      </Link>
    );
  return (
    <>
      <Link to="/" className={classes.brand} aria-label="常年 Perennial" translate="no">
        <img src={logo} alt="" width={24} height={24} />
        <Text span inherit visibleFrom="sm" w={157}>
          常年 Perennial
        </Text>
      </Link>
      <Text size="sm" fw={500} truncate visibleFrom="md" translate="no">
        {vendorName}
      </Text>
    </>
  );
};

export const Shell = () => {
  const t = useT();
  const otherLocale = useLocale() === 'zh-CN' ? 'en' : 'zh-CN';
  const { toggleColorScheme } = useMantineColorScheme();
  const [opened, { toggle, close }] = useDisclosure();
  const me = useMe();
  const manualPath = useManualPath();
  const [asked, setAsked] = useState(0);
  const [helping, help] = useDisclosure();
  const openPalette = (): void => setAsked((before) => before + 1);
  useKeys({ onPalette: openPalette, onHelp: help.open });
  const wall = useRouterState({ select: ({ location }) => 'wall' in location.search });
  return (
    <AppShell
      disabled={wall}
      className={wall ? 'wall' : ''}
      header={{ height: 52 }}
      navbar={{ width: 208, breakpoint: 'sm', collapsed: { mobile: !opened } }}
      padding={{ base: 'sm', sm: 'lg' }}
      withBorder={false}
    >
      <AppShell.Header className={classes.chrome}>
        <Group h="100%" px={{ base: 'xs', sm: 'md' }} gap="xs" wrap="nowrap">
          <Anchor href="#content" className="skip">
            {t('shell.skip')}
          </Anchor>
          <Burger opened={opened} onClick={toggle} hiddenFrom="sm" size="sm" aria-label={t('shell.menu')} />
          <Brand />
          <UnstyledButton
            className={classes.search}
            ml="auto"
            onClick={openPalette}
            title={t('common.search')}
          >
            <IconSearch {...icon} />
            <Text span inherit visibleFrom="md" flex={1}>
              {t('common.search')}
            </Text>
            <Kbd size="xs" visibleFrom="md">
              Ctrl K
            </Kbd>
          </UnstyledButton>
          <Button
            variant="subtle"
            color="gray"
            size="compact-sm"
            flex="none"
            lang={otherLocale}
            onClick={() => void chooseLang(otherLocale)}
          >
            {t('shell.otherLanguage')}
          </Button>
          <ActionIcon
            variant="subtle"
            color="gray"
            visibleFrom={me.customer !== undefined && me.vendorName ? 'xs' : undefined}
            onClick={toggleColorScheme}
            aria-label={t('shell.toggleTheme')}
          >
            <IconContrast {...icon} />
          </ActionIcon>
          <ActionIcon
            component={PathLink}
            path={manualPath}
            variant="subtle"
            color="gray"
            visibleFrom="xs"
            title={t('shell.manual')}
          >
            <IconHelp {...icon} />
          </ActionIcon>
          <AccountMenu onHelp={help.open} />
        </Group>
      </AppShell.Header>
      <AppShell.Navbar
        px="xs"
        className={classes.chrome}
        style={{ overflowY: 'auto' }}
        aria-label={t('shell.menu')}
      >
        <MainMenu onGo={close} />
      </AppShell.Navbar>
      {wall ? null : <div className={classes.sheet} />}
      <AppShell.Main id="content" tabIndex={-1}>
        {wall ? null : <DemoTour />}
        {wall ? null : <AreaTabs />}
        {me.can('calendar.write') && !wall ? <HolidayWarning /> : null}
        <Outlet />
        {wall ? null : <SessionWatch />}
        <Suspense>{me.can('inbound.read') && !wall ? <Phone /> : null}</Suspense>
        <Suspense>
          {asked > 0 ? <Palette asked={asked} /> : null}
          {helping ? <KeysHelp onClose={help.close} /> : null}
        </Suspense>
      </AppShell.Main>
    </AppShell>
  );
};
