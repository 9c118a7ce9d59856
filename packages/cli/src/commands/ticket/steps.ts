import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { t } from '@perennial/cli-kit/language';
import { type BodyOptions, bodyOptions, keysOf, required } from '@perennial/cli-kit/options/body';
import { barSeparated, checkResult, instant, wholeNumber } from '@perennial/cli-kit/options/parse';
import { parseFieldFilter } from '@perennial/domain/desk/request-type/rules';
import {
  faultClasses,
  holdTargets,
  impacts,
  levels,
  messageChannels,
  type PostedCommand,
  requestKinds,
  selectableTypes,
  ticketChannels,
  urgencies,
} from '@perennial/domain/desk/ticket/rules';
import { signAtTerminal } from '../approval/approve.ts';
import { ticketSheet } from './render.ts';

const nextStep = (text: string, now: number) => {
  const [what, owner, by, ...rest] = barSeparated(text);
  if (what && owner && by && rest.length === 0) return { what, owner, by: instant(by, now) };
  throw new InvalidArgumentError(t('ticket.nextStepFormat'));
};

const fieldValue = (pair: string): Record<string, string> => {
  if (!pair.includes('=')) throw new InvalidArgumentError(t('ticket.fieldFormat'));
  const { key, text } = parseFieldFilter(pair);
  return { [key]: text };
};

export const customFieldOptions = {
  requestType: '--request-type <no>',
  fields: { flags: '--field <key=value>', repeat: true, entries: true, parse: fieldValue },
};

const reason = required('--reason <text>');
const note = '--note <text>';
const rating = { flags: '--rating <1-5>', parse: wholeNumber };
const message = {
  text: required('--text <text>'),
  attachments: { flags: '--attach <sha256>', repeat: true },
};
const clock = required('--clock <name>');

const listChange = (item: string) => ({
  add: { flags: `--add <${item}>`, repeat: true },
  remove: { flags: `--remove <${item}>`, repeat: true },
});

const changeRecord = {
  'changeRecord.what': '--change <text>',
  'changeRecord.impact': '--impact <text>',
  'changeRecord.prevention': '--prevention <text>',
  'changeRecord.noChange': '--unchanged <why>',
};

const identity = {
  'title': '--title <text>',
  'requester.name': '--requester <name>',
  'requester.email': '--email <address>',
  'requester.phone': '--phone <number>',
  'module': '--module <id>',
};

/** Every command that a ticket accepts. A missing one is a compile error. */
export const ticketSteps: { [Name in PostedCommand]: BodyOptions<BodyOf<`/v1/tickets/{no}/${Name}`>> } = {
  'acknowledge': {},
  'triage': {
    'class': { flags: '--class <class>', choices: faultClasses },
    'requestKind': { flags: '--request-kind <kind>', choices: requestKinds },
    'estimate.hours': { flags: '--hours <n>', parse: wholeNumber },
    'estimate.note': '--estimate-note <text>',
    'level': { flags: '--level <level>', choices: levels },
    'levelReason': '--level-reason <text>',
    'group': '--group <id>',
    'site': '--site <id>',
    'module': '--module <id>',
  },
  'assign': { assignee: '--to <person>', group: '--group <id>' },
  'respond': {
    plan: required('--plan <text>'),
    rollback: '--rollback <text>',
    replacement: '--replacement <text>',
    none: '--none <why>',
    nextSteps: required('--next <step>', { repeat: true, parse: nextStep }),
  },
  'answer': { ...message, seenSeq: { flags: '--seen <seq>', parse: wholeNumber } },
  'retype': { type: required('--type <type>', { choices: selectableTypes }), reason },
  'set-fields': customFieldOptions,
  'correct': {
    ...identity,
    site: '--site <id>',
    description: '--description <text>',
    channel: { flags: '--channel <channel>', choices: ticketChannels },
    impact: { flags: '--impact <impact>', choices: impacts },
    urgency: { flags: '--urgency <urgency>', choices: urgencies },
    dataScope: '--data-scope <text>',
    reason: '--reason <text>',
  },
  'start': {},
  'workaround': { what: required('--what <text>'), confirmedBy: required('--confirmed-by <name>') },
  'updates': {
    ...message,
    visibility: { flags: '--visibility <who>', choices: ['public', 'internal'] },
    mentions: { flags: '--mention <person>', repeat: true },
    seenSeq: { flags: '--seen <seq>', parse: wholeNumber },
  },
  'messages': message,
  'record-customer-message': {
    ...message,
    channel: { flags: '--channel <channel>', choices: messageChannels },
    from: '--from <name>',
  },
  'mark-read': {},
  'hold': { on: required('--on <whom>', { choices: holdTargets }), reason },
  'resume': { note },
  'priority': { level: required('--level <level>', { choices: levels }), reason },
  'propose-fix': {
    'summary': required('--summary <text>'),
    ...changeRecord,
    'rollback.step': '--rollback-step <name>',
    'rollback.instructions': '--rollback <text>',
  },
  'approve': { verdict: required('--verdict <verdict>', { choices: ['approve', 'reject'] }), reason },
  'verify': { checks: required('--check <result>', { repeat: true, parse: checkResult }) },
  'rollback': { note: required(note) },
  'accept': { note, rating },
  'rate': { note, rating },
  'close': { ...changeRecord, note },
  'reopen': { reason },
  'cancel': { reason },
  'attach-clock': { clock, since: '--since <instant>', reason },
  'stop-clock': { clock, note },
  'log-work': { from: required('--from <instant>'), to: required('--to <instant>'), note },
  'tag': listChange('tag'),
  'watch': listChange('person'),
  'cc': listChange('email'),
  'link': { ticket: required('--ticket <no>') },
  'unlink': { ticket: required('--ticket <no>') },
  'major-incident': { incident: '--incident <no>' },
  'merge': { into: required('--into <no>') },
};

/** Subcommands that are not named like their route. */
export const commandNames: Partial<Record<PostedCommand, string>> = {
  updates: 'update',
  messages: 'message',
};

type FixDecision = BodyOf<'/v1/tickets/{no}/approve'>;

/** Signs the fix's approval, as `perennial approve` does. Returns false if the fix needs no signatures. */
const signFix = async (cli: Cli, no: string, { verdict, reason }: FixDecision): Promise<boolean> => {
  const approval = (await cli.intake.get('/v1/tickets/{no}', { no })).body.pendingApproval?.no;
  if (approval !== undefined) await signAtTerminal(cli, approval, { purpose: 'approve', verdict, reason });
  return approval !== undefined;
};

export const addTicketSteps: AddCommands = (ticket, cli) => {
  for (const name of keysOf(ticketSteps)) {
    const path = `/v1/tickets/{no}/${name}` as const;
    const command = ticket.command(commandNames[name] ?? name).argument('<no>');
    const body = bodyOptions<BodyOf<typeof path>>(command, cli, ticketSteps[name]);
    command.action(async (no) => {
      const given = body();
      if (name === 'approve' && (await signFix(cli, no, given as FixDecision))) return;
      await cli.print(cli.intake.post(path, { no, body: given }), ticketSheet);
    });
  }
  const path = '/v1/tickets/{no}/refile';
  const refile = ticket.command('refile').argument('<no>');
  const body = bodyOptions<BodyOf<typeof path>>(refile, cli, {
    ...identity,
    site: required('--site <id>'),
    messages: required('--message <seq>', { repeat: true, parse: wholeNumber }),
    reportedAt: { flags: '--reported-at <instant>', parse: instant },
  });
  refile.action((no) => cli.print(cli.intake.post(path, { no, body: body() }), ticketSheet));
};
