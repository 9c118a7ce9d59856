/** The ticket's next step as the primary button, and every other command in a menu. */

import { Button, Group, Menu, Stack, Text } from '@mantine/core';
import { lacksChangeRecord } from '@perennial/domain/desk/ticket/record/rules';
import { checkKinds, faultClasses, isStricter, requestKinds } from '@perennial/domain/desk/ticket/rules';
import { IconChevronDown } from '@tabler/icons-react';
import { Fragment, useState } from 'react';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { errorText } from '../../../../parts/state.tsx';
import { icon } from '../look.ts';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { CommandDialog, type DialogCommand } from './command-dialog.tsx';
import { awaitsAnswer, nextStepOf } from './progress.ts';

const direct = ['acknowledge', 'start', 'resume', 'mark-read'] as const;
type Direct = (typeof direct)[number];
type Command = Direct | DialogCommand;
const isDirect = (command: Command): command is Direct => direct.some((one) => one === command);

/** The most frequent first. */
const menu: readonly Command[] = [
  'rate',
  'reopen',
  'close',
  'assign',
  'hold',
  'priority',
  'correct',
  'record-customer-message',
  'respond',
  'workaround',
  'propose-fix',
  'triage',
  'accept',
  'acknowledge',
  'log-work',
  'merge',
  'link',
  'retype',
  'major-incident',
  'attach-clock',
  'stop-clock',
  'refile',
  'cancel',
];
/** An outage needs its plan before anything else. */
const urgent: readonly Command[] = ['respond', 'workaround'];
const likelyCount = 5;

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
  const { commands = [], fix = false } = ticket.offer ?? {};
  const isOffered = (command: Command): boolean => {
    if (command === 'propose-fix') return fix;
    if (command === 'hold') return ticket.offer?.holdAfterReply === true;
    if (command === 'refile') return ticket.offer?.refile === true;
    // Requesters only answer the ticket's questions.
    return commands.includes(command) && (command !== 'correct' || can('command:triage'));
  };
  const next = nextStepOf(ticket);
  const closesAtOnce = next === 'close' && !lacksChangeRecord(ticket);
  const isRoutine = isStricter('P2', ticket.level);
  const hasFixButton = fix && isRoutine && next !== 'propose-fix' && !awaitsAnswer(ticket);
  const entries = [...new Set([...(isRoutine ? [] : urgent), ...menu])]
    .filter((command) => (command !== next || closesAtOnce) && isOffered(command))
    .filter((command) => command !== 'propose-fix' || !hasFixButton);
  const groups = [entries.slice(0, likelyCount), entries.slice(likelyCount)].filter(
    (group) => group.length > 0,
  );
  const [only, ...more] = entries;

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
        {hasFixButton ? (
          <Button variant="default" onClick={() => start('propose-fix')}>
            {t('ticketCommand.propose-fix')}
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
                  {i > 0 ? (
                    <>
                      <Menu.Divider />
                      <Menu.Label>{t('ticket.otherActions')}</Menu.Label>
                    </>
                  ) : null}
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
