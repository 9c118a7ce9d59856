/** The main menu: the pages that the user may open, by section. */

import { Link, useRouterState } from '@tanstack/react-router';
import { Fragment } from 'react';
import { useMe } from '../api/me.ts';
import { TriageCount } from '../features/inbound/badge.tsx';
import { useT } from '../i18n/hooks.ts';
import { menuFor } from './pages.ts';
import classes from './shell.module.css';

export const MainMenu = ({ onGo }: { onGo: () => void }) => {
  const t = useT();
  const path = useRouterState({ select: ({ location }) => location.pathname });
  return menuFor(useMe()).map(({ name, to, icon: Icon, section }, i, pages) => (
    <Fragment key={name}>
      {section === pages[i - 1]?.section ? null : <p className={classes.section}>{t(`shell.${section}`)}</p>}
      <Link
        to={to}
        className={classes.link}
        data-current={(to === '/' ? path === '/' : path.startsWith(to)) || undefined}
        onClick={onGo}
      >
        <Icon size={17} stroke={1.75} aria-hidden />
        {t(`page.${name}`)}
        {name === 'triage' ? <TriageCount /> : null}
      </Link>
    </Fragment>
  ));
};
