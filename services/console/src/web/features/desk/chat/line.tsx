import { Anchor, Paper, Text } from '@mantine/core';
import type { ChatLine } from '@perennial/client/client';
import { selfServiceMessages } from '@perennial/messages/desk/self-service';
import { Link } from '@tanstack/react-router';
import { useMessages } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import classes from './chat.module.css';

/** Every second part is a ticket's number. */
const withLinks = (text: string) =>
  text.split(/\b(T-\d{4,})(?![\w-])/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a line never changes
      <Anchor key={i} component={Link} to={`/tickets/${part}`} inherit underline="always">
        {part}
      </Anchor>
    ),
  );

export const Line = ({ line: { from, name, at, text, articles = [] } }: { line: ChatLine }) => {
  const s = useMessages(selfServiceMessages);
  return (
    <div className={classes.line} data-from={from}>
      <Text size="xs" c="dimmed">
        {name ? <b translate="no">{name}</b> : s(`chat.${from}`)}{' '}
        {at && from !== 'assistant' ? <Instant at={at} /> : null}
      </Text>
      <p className={classes.bubble} translate="no">
        {from === 'user' ? text : withLinks(text)}
      </p>
      {articles.map(({ no, title, excerpt, passage }) => (
        <Paper key={no} withBorder px="sm" py={8} translate="no">
          <Anchor component={Link} to={`/knowledge/${no}`} fw={600} inherit>
            {no} {title}
          </Anchor>
          <Text size="sm" mt={4} lineClamp={excerpt ? 12 : 2}>
            {excerpt ?? passage}
          </Text>
        </Paper>
      ))}
    </div>
  );
};
