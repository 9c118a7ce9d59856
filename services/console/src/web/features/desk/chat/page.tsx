/** The chat in the portal. */
import { Badge, Button, Group, Text, Textarea } from '@mantine/core';
import type { Chat } from '@perennial/client/client';
import { chatLimits } from '@perennial/domain/desk/chat/rules';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { selfServiceMessages } from '@perennial/messages/desk/self-service';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { api, background } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { AttachButton, PendingFiles, useUploads, withFile } from '../ticket/index.ts';
import classes from './chat.module.css';
import { Line } from './line.tsx';

const queryKey = ['chat'];
const pollMs = 4_000;

type Message =
  { text?: string; attachments?: Pick<MessageAttachment, 'sha256' | 'name'>[] } | { choice: string };

const useSend = (onSent: (message: Message) => void) => {
  const client = useQueryClient();
  // A retry of the same message reuses its key.
  const unsent = useRef<{ body: string; key: string }>(undefined);
  return useMutation({
    mutationFn: (body: Message) => {
      if (unsent.current?.body !== JSON.stringify(body))
        unsent.current = { body: JSON.stringify(body), key: crypto.randomUUID() };
      return api.post('/v1/chat/messages', { body, idempotencyKey: unsent.current.key });
    },
    onSuccess: async (chat, message) => {
      unsent.current = undefined;
      await client.cancelQueries({ queryKey });
      client.setQueryData(queryKey, chat);
      onSent(message);
    },
  });
};

const Conversation = ({ chat: { lines, choices, withPerson, ticket } }: { chat: Chat }) => {
  const t = useT();
  const s = useMessages(selfServiceMessages);
  const [text, setText] = useState('');
  const [files, setFiles] = useState<MessageAttachment[]>([]);
  const uploads = useUploads(files.length, (file) => setFiles((all) => withFile(all, file)));
  const log = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLTextAreaElement>(null);
  const { mutate, isPending, error } = useSend((message) => {
    if ('text' in message) setText('');
    if ('attachments' in message)
      setFiles((all) =>
        all.filter((file) => !message.attachments?.some(({ sha256 }) => sha256 === file.sha256)),
      );
    input.current?.focus();
  });
  const last = lines.at(-1)?.id;
  useEffect(() => {
    const [box, line] = [log.current, log.current?.lastElementChild];
    if (!last || !box || !line) return undefined;
    // To the start of the newest line, which may be a long article.
    const scroll = (): void =>
      box.scrollBy(0, line.getBoundingClientRect().top - box.getBoundingClientRect().top - 8);
    scroll();
    // A Chinese font arrives late, and changes the height of every line.
    document.fonts.addEventListener('loadingdone', scroll);
    return () => document.fonts.removeEventListener('loadingdone', scroll);
  }, [last]);
  const send = (message: Message): void => {
    if (!isPending) mutate(message);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const attachments = files.map(({ sha256, name }) => ({ sha256, name }));
    const message = { ...(text.trim() !== '' && { text }), ...(files.length > 0 && { attachments }) };
    if (Object.keys(message).length > 0 && uploads.pending === 0) send(message);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // Enter also confirms a word in a Chinese input method. Safari reports that by its key code alone.
    if (event.key === 'Enter' && !event.shiftKey && !event.nativeEvent.isComposing && event.keyCode !== 229)
      submit(event);
  };
  return (
    <div className={classes.page} {...uploads.target}>
      <PageTitle title={t('page.chat')}>
        <Badge variant="light" color={withPerson ? 'teal' : 'gray'}>
          {withPerson ? [s('chat.withPerson'), ticket].filter(Boolean).join(' · ') : s('chat.automated')}
        </Badge>
      </PageTitle>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, which must work by keyboard */}
      <div ref={log} className={classes.log} role="log" aria-label={s('chat.log')} tabIndex={0}>
        {lines.map((line) => (
          <Line key={line.id} line={line} />
        ))}
      </div>
      <Group gap={6} translate="no">
        {choices.map(({ id, label }) => (
          <Button key={id} size="xs" radius="xl" variant="default" onClick={() => send({ choice: id })}>
            {label}
          </Button>
        ))}
      </Group>
      {error ? <Refusal error={error} /> : null}
      <PendingFiles files={files} uploads={uploads} onChange={setFiles} />
      <form onSubmit={submit}>
        <Group gap="xs" align="flex-end" wrap="nowrap">
          <Textarea
            ref={input}
            value={text}
            onKeyDown={onKeyDown}
            readOnly={isPending}
            maxLength={chatLimits.characters}
            flex={1}
            rows={2}
            aria-label={s('chat.message')}
            placeholder={s('chat.placeholder')}
            onChange={(event) => setText(event.currentTarget.value)}
          />
          <Button type="submit" loading={isPending || uploads.pending > 0}>
            {s('chat.send')}
          </Button>
        </Group>
        <Group gap="xs" mt={6}>
          <AttachButton uploads={uploads} />
          <Text size="xs" c="dimmed">
            {s('chat.kept', { days: chatLimits.keepDays })}
          </Text>
        </Group>
      </form>
    </div>
  );
};

export const ChatPage = () => {
  const { data, error, refetch } = useQuery({
    queryKey,
    queryFn: ({ signal }) => api.get('/v1/chat', { signal, headers: background }),
    refetchInterval: ({ state }) => (state.data?.withPerson || state.data?.ticket ? pollMs : false),
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  return <Conversation chat={data} />;
};
