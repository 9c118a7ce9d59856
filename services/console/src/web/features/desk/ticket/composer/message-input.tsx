/** The composer's text area. `@` opens a list of colleagues. */
import { Box, Text, Textarea, type TextareaProps } from '@mantine/core';
import { type KeyboardEvent, type RefObject, useId, useState } from 'react';
import { useT } from '../../../../i18n/hooks.ts';
import { Avatar } from '../avatar.tsx';
import classes from './composer.module.css';
import { mentionAt, type Person } from './mentions.ts';

const shownPeople = 6;

type Props = Omit<TextareaProps, 'onChange'> & {
  ref: RefObject<HTMLTextAreaElement | null>;
  value: string;
  people: readonly Person[];
  onChange: (text: string, picked?: string) => void;
  onSend: () => void;
};

export const MessageInput = ({ ref, value, people, onChange, onSend, ...props }: Props) => {
  const t = useT();
  const id = useId();
  const [caret, setCaret] = useState<number>();
  const [index, setIndex] = useState(0);
  const mention = caret === undefined ? undefined : mentionAt(value, caret);
  const query = mention?.query.toLowerCase();
  const offered =
    query === undefined
      ? []
      : people.filter((one) => `${one.name} ${one.id}`.toLowerCase().includes(query)).slice(0, shownPeople);
  const active = offered[index % offered.length];
  const pick = (person: Person): void => {
    const input = ref.current;
    if (!input || !mention) return;
    input.setRangeText(`@${person.name} `, mention.start, caret ?? mention.start, 'end');
    onChange(input.value, person.id);
    setCaret(undefined);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // These keys belong to the input method while it composes a word.
    if (event.nativeEvent.isComposing) return;
    const { key, ctrlKey, metaKey } = event;
    if (key === 'Enter' && (ctrlKey || metaKey)) onSend();
    else if (!active) return;
    else if (key === 'Enter' || key === 'Tab') pick(active);
    else if (key === 'ArrowDown') setIndex(index + 1);
    else if (key === 'ArrowUp') setIndex(index + offered.length - 1);
    else if (key === 'Escape') setCaret(undefined);
    else return;
    event.preventDefault();
  };
  return (
    <Box pos="relative">
      <Textarea
        {...props}
        ref={ref}
        variant="unstyled"
        autosize
        minRows={2}
        maxRows={10}
        value={value}
        aria-controls={active && id}
        aria-activedescendant={active && `${id}-${active.id}`}
        onChange={({ currentTarget }) => {
          onChange(currentTarget.value);
          setCaret(currentTarget.selectionStart);
          setIndex(0);
        }}
        onKeyDown={onKeyDown}
        onSelect={({ currentTarget }) => setCaret((old) => old && currentTarget.selectionStart)}
        onBlur={() => setCaret(undefined)}
      />
      {active ? (
        <div id={id} role="listbox" aria-label={t('composer.colleagues')} className={classes.people}>
          {offered.map((person) => (
            <div
              key={person.id}
              id={`${id}-${person.id}`}
              role="option"
              tabIndex={-1}
              aria-selected={person === active}
              onMouseDown={(event) => {
                event.preventDefault();
                pick(person);
              }}
            >
              <Avatar name={person.name} size={20} />
              {person.name}
              <Text span size="xs" c="dimmed">
                {person.id}
              </Text>
            </div>
          ))}
        </div>
      ) : null}
    </Box>
  );
};
