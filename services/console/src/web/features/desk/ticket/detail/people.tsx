/** Who asked, who works on the ticket, and who follows it. */
import { Anchor, Group, Stack, Text } from '@mantine/core';
import { personLabel, useCustomerPeople } from '../../../../api/customer-people.ts';
import { useEntries } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { Facts } from '../../../../parts/facts.tsx';
import { errorText } from '../../../../parts/state.tsx';
import { Avatar } from '../avatar.tsx';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { ListEditor } from './list-editor.tsx';
import { useNamesOn } from './names.ts';
import { Section } from './section.tsx';

const Assignee = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const me = useMe();
  const nameOn = useNamesOn(ticket.no);
  const { mutate, error } = useTicketCommand(ticket.no);
  const name = ticket.assignee && (nameOn('people', ticket.assignee) ?? ticket.assignee);
  return (
    <Group gap={6}>
      {name ? <Avatar name={name} size={20} /> : null}
      <Text span inherit c={name ? undefined : 'dimmed'} mr={4}>
        {name ?? t('ticket.unassigned')}
      </Text>
      {ticket.next.includes('assign') && ticket.assignee !== me.id ? (
        <Anchor
          component="button"
          size="xs"
          mih={24}
          onClick={() => mutate({ command: 'assign', body: { assignee: me.id }, key: crypto.randomUUID() })}
        >
          {t('ticket.assignToMe')}
        </Anchor>
      ) : null}
      {error ? (
        <Text size="xs" c="red" role="alert">
          {errorText(error, t)}
        </Text>
      ) : null}
    </Group>
  );
};

export const People = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const me = useMe();
  const nameOn = useNamesOn(ticket.no);
  const staff = useEntries('people').map(({ id, name }) => ({ value: id, label: name }));
  const { no, requester, watchers = [], cc = [], milestones } = ticket;
  const { data: people = [] } = useCustomerPeople(ticket.customer);
  // Several people may share a mailbox.
  const colleagues = [...Map.groupBy(people, ({ email }) => email?.toLowerCase())].flatMap(([value, same]) =>
    value && value !== requester.email?.toLowerCase()
      ? { value, label: same.map(personLabel).join(', ') }
      : [],
  );
  const mayWatch = me.can('command:watch') && !milestones.archivedAt;
  const mayCc = mayWatch || ticket.next.includes('messages');
  return (
    <Section title={t('ticket.people')}>
      <Facts
        rows={[
          [t('common.assignee'), <Assignee key="assignee" ticket={ticket} />],
          [t('common.supportGroup'), ticket.group && nameOn('groups', ticket.group)],
          [
            t('common.requester'),
            requester.name && (
              <Stack key="requester" gap={0} translate="no">
                {requester.name}
                {[requester.email, requester.phone].filter(Boolean).map((contact) => (
                  <Text key={contact} size="xs" c="dimmed">
                    {contact}
                  </Text>
                ))}
              </Stack>
            ),
          ],
          [
            t('ticket.watchers'),
            (mayWatch || watchers.length > 0) && (
              <ListEditor
                key="watch"
                no={no}
                command="watch"
                values={watchers}
                choices={staff}
                labelOf={(id) => nameOn('people', id) ?? id}
                editable={mayWatch}
              />
            ),
          ],
          [
            t('ticket.cc'),
            (mayCc || cc.length > 0) && (
              <ListEditor key="cc" no={no} command="cc" values={cc} choices={colleagues} editable={mayCc} />
            ),
          ],
        ]}
      />
    </Section>
  );
};
