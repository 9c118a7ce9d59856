/** The main menu, and the row of links to the pages of its current entry. */

import { Menu, UnstyledButton } from '@mantine/core';
import { IconDots } from '@tabler/icons-react';
import { useLocation } from '@tanstack/react-router';
import { Fragment } from 'react';
import { useMe } from '../api/me.ts';
import { InboxCount } from '../features/customers/inbox/count.tsx';
import { TriageCount } from '../features/desk/inbound/badge.tsx';
import { useT } from '../i18n/hooks.ts';
import { PathLink } from '../parts/links.tsx';
import { type MenuPage, menuFor, pagesFor } from './pages.ts';
import classes from './shell.module.css';
import { isInMenu } from './short-menu.ts';

/** The location as `pages` spells it. */
const usePlace = (): string =>
  useLocation({
    select: ({ pathname, search }) =>
      pathname === '/prevention' ? `${pathname}?tab=${search.tab ?? 'status'}` : pathname,
  });

const contains = ({ to, owns = [] }: MenuPage, place: string): boolean =>
  [to, ...owns].some((path) => place === path || place.startsWith(`${path}/`));

type MenuProps = { onGo: () => void };

const MorePages = ({ onGo }: MenuProps) => {
  const [t, me, place] = [useT(), useMe(), usePlace()];
  const areas = menuFor(me, (page) => !isInMenu(me, page));
  if (areas.length === 0) return null;
  const isCurrent = areas.some(({ pages }) => pages.some((page) => contains(page, place)));
  return (
    <Menu position="bottom-start" width="target">
      <Menu.Target>
        <UnstyledButton className={classes.link} data-current={isCurrent || undefined}>
          <IconDots size={17} stroke={1.75} aria-hidden />
          {t('shell.morePages')}
        </UnstyledButton>
      </Menu.Target>
      <Menu.Dropdown mah="55vh" style={{ overflowY: 'auto' }}>
        {areas.map((area) => (
          <Fragment key={area.name}>
            <Menu.Label>{t(`page.${area.name}`)}</Menu.Label>
            {area.pages.map(({ name, to }) => (
              <Menu.Item key={name} component={PathLink} path={to} onClick={onGo}>
                {t(`page.${name}`)}
              </Menu.Item>
            ))}
          </Fragment>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
};

export const MainMenu = ({ onGo }: MenuProps) => {
  const [t, me, place] = [useT(), useMe(), usePlace()];
  return (
    <>
      {menuFor(me, (page) => isInMenu(me, page)).map(({ name, to, icon: Icon, pages }) => (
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
      ))}
      <MorePages onGo={onGo} />
    </>
  );
};

const maxTabs = 6;

export const AreaTabs = () => {
  const t = useT();
  const place = usePlace();
  const me = useMe();
  // On a page from under "More", its neighbours are shown too.
  const isUnderMore = pagesFor(me).some((page) => page.to === place && !isInMenu(me, page));
  const area = menuFor(me, (page) => isUnderMore || isInMenu(me, page)).find(({ pages }) =>
    pages.some(({ to }) => to === place),
  );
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
