/** Edits a ticket's tags, watchers or CC in place. */
import { ActionIcon, Autocomplete, CloseButton, Group, Text } from '@mantine/core';
import { IconPlus } from '@tabler/icons-react';
import { useRef, useState } from 'react';
import { problemOf } from '../../../../api/client.ts';
import { useT } from '../../../../i18n/hooks.ts';
import type { Choice } from '../../../../parts/form/fields.ts';
import { errorText } from '../../../../parts/state.tsx';
import { icon } from '../look.ts';
import { useTicketCommand } from '../queries.ts';
import classes from './page.module.css';

type Props = {
  no: string;
  command: 'tag' | 'watch' | 'cc';
  values: readonly string[];
  labelOf?: (value: string) => string;
  choices?: readonly Choice[];
  editable: boolean;
};

export const ListEditor = ({
  no,
  command,
  values,
  labelOf = (value) => value,
  choices = [],
  editable,
}: Props) => {
  const t = useT();
  const [typed, setTyped] = useState<string>();
  const button = useRef<HTMLButtonElement>(null);
  const { mutate, error, reset } = useTicketCommand(no);
  const done = (): void => {
    setTyped(undefined);
    button.current?.focus();
  };
  const change = (body: object): void =>
    mutate({ command, body, key: crypto.randomUUID() }, { onSuccess: done });
  const add = (text: string): void => {
    const known = choices.find(({ label }) => label === text.trim());
    const entries = known ? [known.value] : text.split(/[,，;；]/).filter((one) => one.trim() !== '');
    if (entries.length > 0) change({ add: entries });
  };
  return (
    <Group gap={4}>
      {values.map((value) => (
        <span key={value} className={classes.pill}>
          <span translate="no">{labelOf(value)}</span>
          {editable ? (
            <CloseButton
              size={24}
              iconSize={13}
              radius="xl"
              aria-label={t('ticket.remove', { name: labelOf(value) })}
              onClick={() => change({ remove: [value] })}
            />
          ) : null}
        </span>
      ))}
      {editable ? (
        <ActionIcon
          ref={button}
          size={24}
          radius="xl"
          variant="subtle"
          color="gray"
          aria-label={t(`ticketAdd.${command}`)}
          title={t(`ticketAdd.${command}`)}
          aria-expanded={typed !== undefined}
          onClick={() => {
            reset();
            setTyped(typed === undefined ? '' : undefined);
          }}
        >
          <IconPlus {...icon} size={14} />
        </ActionIcon>
      ) : null}
      {typed === undefined ? null : (
        <Autocomplete
          autoFocus
          size="xs"
          w="100%"
          limit={8}
          aria-label={t(`ticketAdd.${command}`)}
          placeholder={t(`ticketAdd.${command}`)}
          data={choices.filter(({ value }) => !values.includes(value))}
          value={typed}
          onChange={setTyped}
          onOptionSubmit={(value) => change({ add: [value] })}
          onKeyDown={({ key, nativeEvent, currentTarget }) => {
            if (nativeEvent.isComposing) return;
            if (key === 'Escape') done();
            if (key === 'Enter' && !currentTarget.getAttribute('aria-activedescendant')) add(typed);
          }}
        />
      )}
      {error ? (
        <Text size="xs" c="red" role="alert">
          {problemOf(error)?.errors?.[0]?.message ?? errorText(error, t)}
        </Text>
      ) : null}
    </Group>
  );
};
