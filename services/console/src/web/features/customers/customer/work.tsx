/** New, open and past work, on the pages of a customer and of a site. */

import { Anchor, Button, Group, Menu, Text } from '@mantine/core';
import type { RecordEntry } from '@perennial/client/client';
import { startOfWork, type WorkFor } from '@perennial/features/customers/contract-year/rules/start-link';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { inboxMessages } from '@perennial/features/customers/inbox/messages';
import { maxItems } from '@perennial/features/customers/inbox/rules';
import { IconChevronDown } from '@tabler/icons-react';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { captionOf, KindIcon } from '../../../parts/entry.tsx';
import { When } from '../../../parts/instant.tsx';
import { PathLink, TextLink } from '../../../parts/links.tsx';
import { Note } from '../../../parts/note.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { Rows, useInbox } from '../inbox/index.ts';

const kinds = [
  'ticket',
  'health-check',
  'drill',
  'security-review',
  'assessment',
  'held-training',
  'training',
  'survey',
  'customization',
  'change',
  'migration',
  'upgrade',
] as const;

export const StartWork = (target: WorkFor) => {
  const s = useMessages(customerMessages);
  const { can } = useMe();
  const allowed = kinds
    .map((kind) => ({ kind, ...startOfWork(kind, target) }))
    .filter(({ permission }) => can(permission));
  return (
    <Menu position="bottom-end" width={180}>
      <Menu.Target>
        <Button size="xs" rightSection={<IconChevronDown size={14} aria-hidden />}>
          {s('start')}
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        {allowed.map(({ kind, link }) => (
          <Menu.Item key={kind} component={PathLink} path={link}>
            {s(`start.${kind}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
};

const firstRows = 8;
/** A quarter, so that the next of each quarterly obligation is listed. */
const days = 92;

export const OpenWork = ({ customer, site }: Pick<WorkFor, 'customer' | 'site'>) => {
  const s = useMessages(customerMessages);
  const i = useMessages(inboxMessages);
  const [limit, setLimit] = useState(firstRows);
  const { data, error } = useInbox({ view: 'open', customer, site, days, limit });
  return (
    <Section
      title={s('openWork')}
      actions={
        <TextLink to="/tickets" search={{ customer }} size="xs">
          {s('allTickets')}
        </TextLink>
      }
    >
      {error ? <Failed error={error} /> : null}
      {data?.total === 0 ? <Note>{s('noWork')}</Note> : <Rows items={data?.items ?? []} withOwner />}
      {data && data.total > limit ? (
        <Group gap="xs">
          <Note>{i('shown', { count: limit, total: data.total })}</Note>
          {limit === firstRows ? (
            <Button size="compact-xs" variant="default" onClick={() => setLimit(maxItems)}>
              {s('more')}
            </Button>
          ) : null}
        </Group>
      ) : null}
    </Section>
  );
};

export const Timeline = ({ entries }: { entries: readonly RecordEntry[] }) => {
  const s = useMessages(customerMessages);
  return (
    <Section title={s('timeline')}>
      {entries.length === 0 ? <Note>{s('noTimeline')}</Note> : null}
      {entries.map((entry) => (
        <Group key={`${entry.kind}/${entry.no}`} gap="sm" wrap="nowrap" px={8} translate="no">
          <KindIcon kind={entry.kind} />
          <Anchor
            component={PathLink}
            path={entry.link}
            size="sm"
            c="inherit"
            style={{ overflowWrap: 'anywhere' }}
          >
            {entry.title}
          </Anchor>
          <Text size="xs" c="dimmed" flex="none" visibleFrom="sm">
            {captionOf(entry)}
          </Text>
          <Text size="xs" c="dimmed" flex="none" ml="auto">
            {entry.openedAt ? <When at={entry.openedAt} /> : null}
          </Text>
        </Group>
      ))}
    </Section>
  );
};
