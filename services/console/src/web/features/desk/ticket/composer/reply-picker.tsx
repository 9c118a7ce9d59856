/** Chooses a saved reply, and fills in its variables for this ticket. */
import { Button, Combobox, Text, useCombobox } from '@mantine/core';
import type { SavedReply } from '@perennial/client/client';
import { fillReply, knownName } from '@perennial/domain/desk/saved-reply/fill';
import { IconMessageBolt } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useNameOf } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { errorText } from '../../../../parts/state.tsx';
import { savedRepliesQuery } from '../../automation/index.ts';
import { icon } from '../look.ts';
import type { TicketDetail } from '../queries.ts';

const manage = 'manage';

type Props = { ticket: TicketDetail; onPick: (text: string, reply: SavedReply) => void };

export const ReplyPicker = ({ ticket, onPick }: Props) => {
  const t = useT();
  const me = useMe();
  const nameOf = useNameOf();
  const navigate = useNavigate();
  const [search, setSearch] = useState('');
  const combobox = useCombobox({
    onDropdownOpen: () => combobox.focusSearchInput(),
    onDropdownClose: () => setSearch(''),
  });
  const { data = [], error } = useQuery(savedRepliesQuery);
  // The macro makes a question of a new P2.
  const mayAnswer =
    ticket.offer?.replyOutcomes.includes('resolve') ||
    (ticket.type === 'incident' && ticket.state === 'new' && ticket.level === 'P2');
  const mayWait = ticket.offer?.replyOutcomes.includes('wait');
  const replies = data.filter(
    ({ state, title, text, action }) =>
      state === 'active' &&
      (action !== 'answer' || mayAnswer) &&
      (action !== 'hold' || mayWait) &&
      `${title} ${text}`.toLowerCase().includes(search.toLowerCase()),
  );
  const values = {
    requester: ticket.requester.name,
    agent: me.name,
    ticket: ticket.no,
    title: ticket.title,
    customer: nameOf('customers', ticket.customer) ?? '',
    site: knownName(ticket, 'site', ticket.context.siteName),
    module: knownName(ticket, 'module', nameOf('modules', ticket.module)),
  };
  const submit = (no: string): void => {
    combobox.closeDropdown();
    const reply = replies.find((one) => one.no === no);
    if (reply) onPick(fillReply(reply.text, values), reply);
    else void navigate({ to: '/saved-replies' });
  };
  return (
    <Combobox
      store={combobox}
      width={320}
      position="top-start"
      shadow="md"
      keepMounted={false}
      onOptionSubmit={submit}
    >
      <Combobox.Target targetType="button" withAriaAttributes={false} withKeyboardNavigation={false}>
        <Button
          size="xs"
          px={8}
          variant="subtle"
          color="gray"
          c="dimmed"
          aria-haspopup="listbox"
          aria-expanded={combobox.dropdownOpened}
          leftSection={<IconMessageBolt {...icon} />}
          onClick={() => combobox.toggleDropdown()}
        >
          {t('savedReply.title')}
        </Button>
      </Combobox.Target>
      <Combobox.Dropdown>
        <Combobox.Search
          value={search}
          aria-label={t('savedReply.search')}
          placeholder={t('savedReply.search')}
          onKeyDown={({ key }) => key === 'Escape' && combobox.focusTarget()}
          onChange={({ currentTarget }) => {
            setSearch(currentTarget.value);
            requestAnimationFrame(() => combobox.selectFirstOption());
          }}
        />
        {replies.length === 0 ? (
          <Text size="xs" c="dimmed" p="xs">
            {error ? errorText(error, t) : t('savedReply.noneFound')}
          </Text>
        ) : null}
        <Combobox.Options mah={300} style={{ overflowY: 'auto' }} aria-label={t('savedReply.title')}>
          {replies.map(({ no, title, text }) => (
            <Combobox.Option key={no} value={no}>
              <Text size="sm" fw={500} truncate>
                {title}
              </Text>
              <Text size="xs" opacity={0.85} truncate>
                {fillReply(text, values)}
              </Text>
            </Combobox.Option>
          ))}
          <Combobox.Option value={manage}>{t('savedReply.manage')}</Combobox.Option>
        </Combobox.Options>
      </Combobox.Dropdown>
    </Combobox>
  );
};
