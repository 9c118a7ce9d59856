import { Box, Group, Text } from '@mantine/core';
import type { InboxItem } from '@perennial/client/client';
import { inboxMessages } from '@perennial/features/customers/inbox/messages';
import { type ReactNode, useId } from 'react';
import { useEntries, useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { captionOf, KindIcon } from '../../../parts/entry.tsx';
import { Day, useInstant, When } from '../../../parts/instant.tsx';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { PathLink } from '../../../parts/links.tsx';
import { useNow } from '../../../parts/now.ts';
import { TurnBadge } from '../../desk/ticket/index.ts';
import classes from './inbox.module.css';
import { RowAction } from './row-action.tsx';

type Options = {
  withCustomer?: boolean;
  withOwner?: boolean;
  /** Buttons at the end of a row. */
  tools?: (item: InboxItem) => ReactNode;
};

const Countdown = ({ to }: { to: string }) => {
  const s = useMessages(inboxMessages);
  const instant = useInstant();
  const leftMs = Date.parse(to) - useNow(10_000);
  const time = useDuration()(leftMs);
  return (
    <time dateTime={to} title={instant(to)} className={leftMs < 0 ? classes.late : undefined}>
      {leftMs < 0 ? `${s('overdue')} · ${time}` : s('dueIn', { time })}
    </time>
  );
};

const Due = ({ item: { dueAt, dueOn, snoozedUntil, action } }: { item: InboxItem }) => {
  const s = useMessages(inboxMessages);
  const instant = useInstant();
  if (snoozedUntil) return s('snooze.until', { when: instant(snoozedUntil) });
  if (!dueAt) return null;
  if (!dueOn && action !== 'attend' && action !== 'teach') return <Countdown to={dueAt} />;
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
  const people = useEntries('people');
  const actionId = useId();
  const { kind, no, title, link, level, customer, site, owner, action, isForCustomer, turn, lastMessage } =
    item;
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
        {lastMessage?.text ? (
          <Text size="sm" lineClamp={2} className={classes.message}>
            {s('said', {
              name:
                lastMessage.name ||
                people.find(({ id }) => id === lastMessage.by)?.name ||
                s(`from.${lastMessage.from}`),
              text: lastMessage.text,
            })}
          </Text>
        ) : null}
        <Group gap="2px 8px">
          {turn ? <TurnBadge turn={turn} /> : null}
          <div className={classes.details}>{details.filter(Boolean).join(' · ')}</div>
        </Group>
      </div>
      <div className={classes.end} id={actionId}>
        <span className={classes.details}>
          <Due item={item} />
        </span>
        <RowAction item={item} />
      </div>
      {tools?.(item)}
    </article>
  );
};

export const Rows = ({ items, ...options }: Options & { items: readonly InboxItem[] }) => (
  <div className={classes.rows}>
    {items.map((item) => (
      // A ticket's own key changes with each message, which would close its dialog.
      <Row
        key={item.kind === 'ticket' && item.action !== 'approve' ? item.no : item.key}
        item={item}
        {...options}
      />
    ))}
  </div>
);
