import { Box, Group, Text } from '@mantine/core';
import type { InboxItem } from '@perennial/client/client';
import { inboxMessages } from '@perennial/features/inbox/messages';
import { type ReactNode, useId } from 'react';
import { useNameOf } from '../../api/directory.ts';
import { useMessages } from '../../i18n/hooks.ts';
import { captionOf, KindIcon } from '../../parts/entry.tsx';
import { Day, useInstant } from '../../parts/instant.tsx';
import { LevelBadge } from '../../parts/level-badge.tsx';
import { PathLink } from '../../parts/links.tsx';
import { When } from '../ticket/index.ts';
import classes from './inbox.module.css';

type Options = {
  withCustomer?: boolean;
  withOwner?: boolean;
  /** Buttons at the end of a row. */
  tools?: (item: InboxItem) => ReactNode;
};

const Due = ({ item: { dueAt, dueOn, snoozedUntil, action } }: { item: InboxItem }) => {
  const s = useMessages(inboxMessages);
  const instant = useInstant();
  if (snoozedUntil) return s('snooze.until', { when: instant(snoozedUntil) });
  if (!dueAt) return null;
  const isLate = Date.parse(dueAt) < Date.now() && action !== 'attend';
  return (
    <span className={isLate ? classes.late : undefined}>
      {isLate ? `${s('overdue')} · ` : null}
      {dueOn ? <Day on={dueOn} /> : <When at={dueAt} />}
    </span>
  );
};

const Row = ({ item, withCustomer, withOwner, tools }: Options & { item: InboxItem }) => {
  const s = useMessages(inboxMessages);
  const nameOf = useNameOf();
  const actionId = useId();
  const { kind, no, title, link, level, customer, site, owner, action, isMine, isForCustomer } = item;
  const nobody = action === 'take' && s('unassigned');
  const details = [
    captionOf(item),
    withCustomer ? nameOf('customers', customer) : nameOf('sites', site),
    withOwner && (isForCustomer ? s('forCustomer') : (nameOf('people', owner) ?? nobody)),
  ];
  return (
    <article className={classes.row} aria-label={`${no} ${title}`}>
      <KindIcon kind={kind} />
      <div className={classes.text} translate="no">
        <Group gap={8} wrap="nowrap">
          <PathLink path={link} className={classes.title} aria-describedby={actionId} data-row>
            {title}
          </PathLink>
          {level ? (
            <Box flex="none" display="flex">
              <LevelBadge level={level} />
            </Box>
          ) : null}
        </Group>
        {item.summary ? <Text size="sm">{item.summary}</Text> : null}
        <div className={classes.details}>{details.filter(Boolean).join(' · ')}</div>
      </div>
      <div className={classes.end} id={actionId}>
        <span className={classes.details}>
          <Due item={item} />
        </span>
        <span className={classes.action}>{s(`action.${isForCustomer && !isMine ? 'wait' : action}`)}</span>
      </div>
      {tools?.(item)}
    </article>
  );
};

export const Rows = ({ items, ...options }: Options & { items: readonly InboxItem[] }) => (
  <div className={classes.rows}>
    {items.map((item) => (
      <Row key={item.key} item={item} {...options} />
    ))}
  </div>
);
