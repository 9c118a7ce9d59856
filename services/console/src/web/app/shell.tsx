/** The frame of every page: menu, language, colour scheme and account. */

import {
  ActionIcon,
  Anchor,
  AppShell,
  Burger,
  Button,
  Group,
  Kbd,
  Menu,
  NavLink,
  ScrollArea,
  Text,
  useMantineColorScheme,
} from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { Link, Outlet, useRouterState } from '@tanstack/react-router';
import { lazy, Suspense, useState } from 'react';
import { useMe } from '../api/me.ts';
import { useLocale, useT } from '../i18n/hooks.ts';
import { chooseLang } from '../i18n/lang.ts';
import { signOut } from './access-error.tsx';
import { HolidayWarning } from './holiday-warning.tsx';
import { useKeys } from './keys.ts';
import { menuFor } from './pages.ts';

const MainMenu = ({ onGo }: { onGo: () => void }) => {
  const t = useT();
  const path = useRouterState({ select: ({ location }) => location.pathname });
  return menuFor(useMe()).map(({ name, to }) => (
    <NavLink
      key={name}
      component={Link}
      to={to}
      label={t(`page.${name}`)}
      active={to === '/' ? path === '/' : path.startsWith(to)}
      onClick={onGo}
    />
  ));
};

const Palette = lazy(async () => ({ default: (await import('./palette.tsx')).Palette }));
const KeysHelp = lazy(async () => ({ default: (await import('./keys-help.tsx')).KeysHelp }));

export const Shell = () => {
  const t = useT();
  const otherLocale = useLocale() === 'zh-CN' ? 'en' : 'zh-CN';
  const { toggleColorScheme } = useMantineColorScheme();
  const [opened, { toggle, close }] = useDisclosure();
  const me = useMe();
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
      padding="md"
    >
      <AppShell.Header>
        <Group h="100%" px="md" justify="space-between" wrap="nowrap">
          <Group gap="sm" wrap="nowrap">
            <Anchor href="#content" className="skip">
              {t('shell.skip')}
            </Anchor>
            <Burger opened={opened} onClick={toggle} hiddenFrom="sm" size="sm" aria-label={t('shell.menu')} />
            <Text fw={700} component={Link} to="/" c="inherit" td="none">
              常年 Perennial
            </Text>
            {me.vendorName ? (
              <Text size="sm" truncate maw={320} visibleFrom="md" translate="no">
                {me.vendorName}
              </Text>
            ) : null}
          </Group>
          <Group gap="xs" wrap="nowrap">
            <Button variant="default" size="compact-sm" onClick={openPalette} visibleFrom="xs">
              {t('common.search')} <Kbd ml={6}>Ctrl K</Kbd>
            </Button>
            <Button
              variant="subtle"
              size="compact-sm"
              lang={otherLocale}
              onClick={() => void chooseLang(otherLocale)}
            >
              {t('shell.otherLanguage')}
            </Button>
            <ActionIcon variant="subtle" onClick={toggleColorScheme} aria-label={t('shell.toggleTheme')}>
              ◐
            </ActionIcon>
            <Menu position="bottom-end">
              <Menu.Target>
                <Button variant="default" size="compact-sm" translate="no">
                  {me.name}
                </Button>
              </Menu.Target>
              <Menu.Dropdown>
                <Menu.Label>{me.roles.map((role) => t(`role.${role}`)).join(' · ')}</Menu.Label>
                <Menu.Item component="a" href="/sign-in">
                  {t('shell.account')}
                </Menu.Item>
                <Menu.Item onClick={help.open}>{t('common.keyboardShortcuts')}</Menu.Item>
                <Menu.Item onClick={() => void signOut()}>{t('shell.signOut')}</Menu.Item>
              </Menu.Dropdown>
            </Menu>
          </Group>
        </Group>
      </AppShell.Header>
      <AppShell.Navbar p="xs" aria-label={t('shell.menu')}>
        <ScrollArea>
          <MainMenu onGo={close} />
        </ScrollArea>
      </AppShell.Navbar>
      <AppShell.Main id="content" tabIndex={-1}>
        {me.can('calendar.write') && !wall ? <HolidayWarning /> : null}
        <Outlet />
        <Suspense>
          {asked > 0 ? <Palette asked={asked} /> : null}
          {helping ? <KeysHelp onClose={help.close} /> : null}
        </Suspense>
      </AppShell.Main>
    </AppShell>
  );
};
