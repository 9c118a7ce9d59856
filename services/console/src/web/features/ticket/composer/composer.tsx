/** Writes a reply, an internal note or, for the requester, a message. */
import { Alert, Button, Group, SegmentedControl, Text } from '@mantine/core';
import { isMessage } from '@perennial/domain/ticket/message/rules';
import { IconLock, IconSend2 } from '@tabler/icons-react';
import { useRef } from 'react';
import { problemOf } from '../../../api/client.ts';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { errorText } from '../../../parts/state.tsx';
import { useAuthorOf } from '../detail/names.ts';
import { AttachButton, PendingFiles } from '../files/attach.tsx';
import fileClasses from '../files/files.module.css';
import { useUploads, withFile } from '../files/use-uploads.ts';
import { icon, noticeBackground } from '../look.ts';
import { type TicketDetail, type TimelineEvent, useTicketCommand } from '../queries.ts';
import classes from './composer.module.css';
import { mentionsIn } from './mentions.ts';
import { MessageInput } from './message-input.tsx';
import { ReplyPicker } from './reply-picker.tsx';
import { isBlank, useDraft } from './use-draft.ts';

export const Composer = ({ ticket, events }: { ticket: TicketDetail; events: readonly TimelineEvent[] }) => {
  const t = useT();
  const me = useMe();
  const authorOf = useAuthorOf(ticket.no);
  const isAgent = me.can('command:updates');
  const mayWrite = ticket.next.includes('messages');
  const staff = useEntries('people');
  const people = isAgent ? staff.filter(({ id }) => id !== me.id) : [];
  const input = useRef<HTMLTextAreaElement>(null);
  const lastSeq = events.at(-1)?.seq ?? 1;
  const [draft, edit] = useDraft(ticket.no, lastSeq);
  const { text, isNote, files, seenSeq, key } = draft;
  const uploads = useUploads(files.length, (file) => edit((old) => ({ files: withFile(old.files, file) })));
  const { mutateAsync, isPending, error, reset } = useTicketCommand(ticket.no);
  const mentioned = mentionsIn(text, people, draft.picked);
  const unseen = events.filter(
    ({ seq, kind, actor }) =>
      seq > seenSeq && actor.id !== me.id && (isMessage(kind) || kind === 'responded'),
  );
  const isOvertaken = isAgent && !isBlank(draft) && unseen.length > 0;
  const isReady = mayWrite && !isBlank(draft) && uploads.pending === 0;

  const send = (seen: number): void => {
    if (!isReady || isPending) return;
    const message = { text, attachments: files.map(({ sha256, name }) => ({ sha256, name })) };
    // A restored draft can be sent before the names have loaded.
    const ids = staff.length > 0 ? mentioned.map(({ id }) => id) : draft.picked;
    const mentions = ids.length > 0 ? ids : undefined;
    const request = isAgent
      ? ({
          command: 'updates',
          body: { ...message, visibility: isNote ? 'internal' : 'public', mentions, seenSeq: seen },
        } as const)
      : ({ command: 'messages', body: message } as const);
    // Not `mutate`'s callback, which is dropped if the user leaves the page meanwhile. A failure is shown from `error`.
    mutateAsync({ ...request, key }).then(
      () =>
        edit((now) => ({
          text: '',
          picked: [],
          files: now.files.filter((file) => !files.some((sent) => sent.sha256 === file.sha256)),
        })),
      () => input.current?.focus(),
    );
  };
  const insert = (reply: string): void => {
    const area = input.current;
    if (!area) return;
    area.setRangeText(reply, area.selectionStart, area.selectionEnd, 'end');
    edit(() => ({ text: area.value }));
    area.focus();
  };

  // A draft stays readable after somebody else has closed the ticket.
  if (!mayWrite && isBlank(draft)) return null;
  const mode = !isAgent ? 'message' : isNote ? 'note' : 'reply';
  return (
    <section aria-label={t('composer.title')}>
      {isOvertaken ? (
        <Alert color="orange" bg={noticeBackground} py={6} px="sm" mb="xs">
          <Group justify="space-between" gap="xs">
            {t('composer.writtenMeanwhile', { names: [...new Set(unseen.map(authorOf))].join(', ') })}
            <Button size="compact-xs" variant="default" disabled={!isReady} onClick={() => send(lastSeq)}>
              {t('composer.sendAnyway')}
            </Button>
          </Group>
        </Alert>
      ) : null}
      <div
        className={`${classes.box} ${fileClasses.dropTarget}`}
        data-internal={isNote || undefined}
        {...uploads.target}
      >
        {isAgent ? (
          <Group gap="xs">
            <SegmentedControl
              size="xs"
              aria-label={t('ticketForm.visibility')}
              value={mode}
              onChange={(value) => edit(() => ({ isNote: value === 'note' }))}
              data={[
                { value: 'reply', label: t('composer.reply') },
                { value: 'note', label: t('composer.note') },
              ]}
            />
            <Text size="xs" c="dimmed">
              {isNote
                ? t('composer.noteAudience')
                : t('composer.replyAudience', { name: ticket.requester.name, cc: ticket.cc?.length ?? 0 })}
            </Text>
          </Group>
        ) : null}
        <MessageInput
          ref={input}
          aria-label={t(`composer.${mode}`)}
          placeholder={t(`composer.${mode}Placeholder`)}
          readOnly={isPending}
          value={text}
          people={people}
          onSend={() => send(seenSeq)}
          onChange={(next, picked) => {
            reset();
            edit((old) => ({ text: next, picked: picked ? [...old.picked, picked] : old.picked }));
          }}
        />
        <PendingFiles files={files} uploads={uploads} onChange={(rest) => edit(() => ({ files: rest }))} />
        {mentioned.length > 0 ? (
          <Text size="xs" c="dimmed" px={4}>
            {t('composer.notifies', { names: mentioned.map(({ name }) => name).join(', ') })}
          </Text>
        ) : null}
        {error || !mayWrite ? (
          <Text size="xs" c="red" px={4} role="alert">
            {error ? (problemOf(error)?.errors?.[0]?.message ?? errorText(error, t)) : t('composer.ended')}
          </Text>
        ) : null}
        <Group gap={2}>
          <AttachButton uploads={uploads} />
          {isAgent ? <ReplyPicker ticket={ticket} onPick={insert} /> : null}
          <Group gap="xs" ml="auto">
            <Text size="xs" c="dimmed" visibleFrom="sm">
              {isBlank(draft) ? t('composer.shortcut') : t('composer.draftSaved')}
            </Text>
            <Button
              size="xs"
              variant={isNote ? 'light' : 'filled'}
              color={isNote ? 'yellow' : undefined}
              disabled={!isReady}
              loading={isPending}
              leftSection={isNote ? <IconLock {...icon} /> : <IconSend2 {...icon} />}
              onClick={() => send(seenSeq)}
            >
              {t(`composer.${mode}Send`)}
            </Button>
          </Group>
        </Group>
      </div>
    </section>
  );
};
