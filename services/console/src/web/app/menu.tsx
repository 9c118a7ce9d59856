/** The main menu, and the row of links to the pages of its current entry. */

import { Menu, UnstyledButton } from '@mantine/core';
import { useLocation } from '@tanstack/react-router';
import { useMe } from '../api/me.ts';
import { TriageCount } from '../features/inbound/badge.tsx';
import { InboxCount } from '../features/inbox/count.tsx';
import { useT } from '../i18n/hooks.ts';
import { PathLink } from '../parts/links.tsx';
import { type MenuPage, menuFor } from './pages.ts';
import classes from './shell.module.css';

/** The location as `pages` spells it. */
const usePlace = (): string =>
  useLocation({
    select: ({ pathname, search }) =>
      pathname === '/prevention' ? `${pathname}?tab=${search.tab ?? 'status'}` : pathname,
  });

const contains = ({ to, owns = [] }: MenuPage, place: string): boolean =>
  [to, ...owns].some((path) => place === path || place.startsWith(`${path}/`));

export const MainMenu = ({ onGo }: { onGo: () => void }) => {
  const t = useT();
  const place = usePlace();
  return menuFor(useMe()).map(({ name, to, icon: Icon, pages }) => (
    <PathLink
      key={name}
      path={to}
      className={classes.link}
      data-current={pages.some((page) => contains(page, place)) || undefined}
      onClick={onGo}
    >
      <Icon size={17} stroke={1.75} aria-hidden />
      {t(`page.${name}`)}
      {name === 'inbox' ? <InboxCount /> : null}
    </PathLink>
  ));
};

const maxTabs = 6;

export const AreaTabs = () => {
  const t = useT();
  const place = usePlace();
  const area = menuFor(useMe()).find(({ pages }) => pages.some(({ to }) => to === place));
  if (!area || area.pages.length < 2) return null;
  const shown = area.pages.length > maxTabs ? area.pages.slice(0, maxTabs - 1) : area.pages;
  const more = area.pages.slice(shown.length);
  return (
    <nav className={classes.tabs} aria-label={t(`page.${area.name}`)}>
      {shown.map(({ name, to }) => (
        <PathLink key={name} path={to} className={classes.tab} data-current={to === place || undefined}>
          {t(`page.${name}`)}
          {name === 'triage' ? <TriageCount /> : null}
        </PathLink>
      ))}
      {more.length === 0 ? null : (
        <Menu position="bottom-start">
          <Menu.Target>
            <UnstyledButton
              className={classes.tab}
              data-current={more.some(({ to }) => to === place) || undefined}
            >
              {t('shell.more')}
            </UnstyledButton>
          </Menu.Target>
          <Menu.Dropdown>
            {more.map(({ name, to }) => (
              <Menu.Item key={name} component={PathLink} path={to}>
                {t(`page.${name}`)}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
    </nav>
  );
};
