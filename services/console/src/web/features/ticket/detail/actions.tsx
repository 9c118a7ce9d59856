/** The ticket's next step as the primary button, and every other command in a menu. */

import { Button, Group, Menu, Stack, Text } from '@mantine/core';
import { lacksChangeRecord } from '@perennial/domain/ticket/record/rules';
import { checkKinds, faultClasses, legalFrom, requestKinds } from '@perennial/domain/ticket/rules';
import { IconChevronDown } from '@tabler/icons-react';
import { Fragment, useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { errorText } from '../../../parts/state.tsx';
import { icon } from '../look.ts';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { CommandDialog, type DialogCommand } from './command-dialog.tsx';
import { awaitsAnswer, nextStepOf } from './progress.ts';

const direct = ['acknowledge', 'start', 'resume', 'mark-read'] as const;
type Direct = (typeof direct)[number];
type Command = Direct | DialogCommand;
const isDirect = (command: Command): command is Direct => direct.some((one) => one === command);

const menu: readonly (readonly Command[])[] = [
  ['acknowledge', 'triage', 'respond', 'workaround', 'propose-fix', 'hold', 'accept', 'close', 'reopen'],
  [
    'assign',
    'correct',
    'priority',
    'retype',
    'record-customer-message',
    'log-work',
    'attach-clock',
    'stop-clock',
  ],
  ['link', 'major-incident', 'merge'],
  ['refile', 'cancel'],
];

/** These do not move a ticket on, so `next` does not list them. */
const asides: readonly Command[] = [
  'retype',
  'log-work',
  'attach-clock',
  'stop-clock',
  'link',
  'major-incident',
  'merge',
];

export const Actions = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const { can } = useMe();
  const [open, setOpen] = useState<DialogCommand>();
  const { mutate, isPending, error, reset } = useTicketCommand(ticket.no);
  const send = (command: Exclude<Command, 'refile'>, body: object = {}): void =>
    mutate({ command, body, key: crypto.randomUUID() });
  const start = (command: Command): void => {
    reset();
    if (isDirect(command)) send(command);
    else setOpen(command);
  };
  const isOffered = (command: Command): boolean => {
    if (command === 'retype' && ticket.type === 'alert') return false;
    if (command === 'refile') return ticket.next.includes('cancel') && ticket.type !== 'alert';
    // Requesters only answer the ticket's questions.
    if (command === 'correct') return can('command:triage') && !ticket.milestones.archivedAt;
    if (!asides.includes(command)) return ticket.next.includes(command);
    if (
      command === 'stop-clock' &&
      !ticket.clocks.some(({ goal, stoppedAt }) => goal === 'manual' && !stoppedAt)
    )
      return false;
    return (
      can(`command:${command}`) && legalFrom[command].includes(ticket.state) && !ticket.milestones.archivedAt
    );
  };
  const next = nextStepOf(ticket);
  const closesAtOnce = next === 'close' && !lacksChangeRecord(ticket);
  const groups = menu
    .map((group) => group.filter((command) => (command !== next || closesAtOnce) && isOffered(command)))
    .filter((group) => group.length > 0);
  const [only, ...more] = groups.flat();

  /** The usual answers to a step, which then needs no dialog. */
  const shortcuts = (): [label: string, body: object][] => {
    if (next === 'verify')
      return [[t('ticketForm.allPassed'), { checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) }]];
    // A ticket with default values needs the whole form.
    if (next !== 'triage' || ticket.needsTriage) return [];
    return ticket.type === 'request'
      ? requestKinds.map((requestKind) => [t(`category.${requestKind}`), { requestKind }])
      : faultClasses.map((one) => [t(`category.${one}`), { class: one }]);
  };
  const chevron = <IconChevronDown {...icon} size={14} />;
  return (
    <Stack gap={4} align="flex-end">
      <Group gap="xs">
        {next && shortcuts().length > 0 ? (
          <Menu position="bottom-end">
            <Menu.Target>
              <Button loading={isPending} rightSection={chevron}>
                {t(`ticketCommand.${next}`)}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              {shortcuts().map(([label, body]) => (
                <Menu.Item key={label} onClick={() => send(next, body)}>
                  {label}
                </Menu.Item>
              ))}
              <Menu.Divider />
              <Menu.Item onClick={() => start(next)}>{t('ticketForm.withDetails')}</Menu.Item>
            </Menu.Dropdown>
          </Menu>
        ) : null}
        {next && shortcuts().length === 0 ? (
          <Button
            variant={awaitsAnswer(ticket) ? 'default' : 'filled'}
            loading={isPending}
            onClick={() => (closesAtOnce ? send(next) : start(next))}
          >
            {t(`ticketCommand.${next}`)}
          </Button>
        ) : null}
        {only && more.length === 0 ? (
          <Button variant="default" onClick={() => start(only)}>
            {t(`ticketCommand.${only}`)}
          </Button>
        ) : null}
        {more.length > 0 ? (
          <Menu position="bottom-end" width={230}>
            <Menu.Target>
              <Button variant="default" rightSection={chevron}>
                {t('ticket.moreActions')}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              {groups.map((group, i) => (
                <Fragment key={group[0]}>
                  {i > 0 ? <Menu.Divider /> : null}
                  {group.map((command) => (
                    <Menu.Item
                      key={command}
                      c={command === 'cancel' ? 'red' : undefined}
                      onClick={() => start(command)}
                    >
                      {command === 'close' && closesAtOnce
                        ? t('ticket.closeWithNote')
                        : t(`ticketCommand.${command}`)}
                    </Menu.Item>
                  ))}
                </Fragment>
              ))}
            </Menu.Dropdown>
          </Menu>
        ) : null}
      </Group>
      {error ? (
        <Text size="xs" c="red" role="alert" maw={360}>
          {errorText(error, t)}
        </Text>
      ) : null}
      <CommandDialog ticket={ticket} command={open} onClose={() => setOpen(undefined)} />
    </Stack>
  );
};
