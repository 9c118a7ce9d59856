import { Button, Group, Text } from '@mantine/core';
import { nobody } from '@perennial/domain/desk/ticket/rules';
import { inboxMessages } from '@perennial/features/customers/inbox/messages';
import { Link } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';

type Load = { owner?: string | undefined; open: number; late: number };

/** Each person's unresolved tickets. */
export const TeamLoad = ({ load }: { load: readonly Load[] }) => {
  const t = useT();
  const s = useMessages(inboxMessages);
  const nameOf = useNameOf();
  return (
    <Group gap={6} role="group" aria-label={s('load')}>
      {load.map(({ owner = nobody, open, late }) => (
        <Button
          key={owner}
          size="xs"
          variant="default"
          renderRoot={(props) => <Link to="/tickets" search={{ assignee: owner }} {...props} />}
        >
          <span translate="no">
            {owner === nobody ? t('ticket.unassigned') : (nameOf('people', owner) ?? owner)}
          </span>
          <Text span inherit fw={400} ml={6}>
            {s('load.open', { count: open })}
          </Text>
          {late > 0 ? (
            <Text span inherit c="red" ml={6}>
              {s('load.late', { count: late })}
            </Text>
          ) : null}
        </Button>
      ))}
    </Group>
  );
};
