/** A target that runs steps through the site's journal, over any `Shell`. */
import { createHash } from 'node:crypto';
import { msg } from '@perennial/messages/message';
import { OrderRefused, SiteUnavailable } from '../errors.ts';
import type { JournalOptions, Order, OrderOutcome, UpgradeTarget } from '../ports.ts';
import { endOf, stepOutput } from '../redact.ts';
import type { Shell, ShellAnswer } from '../shell/port.ts';
import { parseFacts } from './facts.ts';
import { programOf, programWithInput } from './program.ts';

const seconds = (ms: number): string => String(ms / 1_000);

const scriptOf = ({ step, direction }: Order): string => {
  const script = direction === 'run' ? step.run : step.undo;
  if (script === undefined) throw new OrderRefused(`step ${step.id} has no undo`);
  return script;
};

/** `check` tests for the effect of `run`, so it is inverted for `undo`. */
const checkOf = ({ step, direction }: Order): string =>
  direction === 'run' ? (step.check ?? '') : step.check === undefined ? '' : undoneCheck(step.check);

const undoneCheck = (check: string): string => `(${check}\n)
case $? in 0) exit 1 ;; 1) exit 0 ;; *) exit 2 ;; esac`;

/** Exit code of `steps.sh` and `timeout` on a timeout. */
const timedOut = 124;

const outcomeOf = ({ stdout, stderr }: ShellAnswer, secrets: readonly string[]): OrderOutcome => {
  const [, kind, rest = '', output = ''] =
    /^(?:\.\n)*perennial (\w+) ?([^\n]*)\n?([\s\S]*)$/.exec(stdout) ?? [];
  if (kind === 'refused') throw new OrderRefused(rest);
  const [result, code, took, repeated] = rest.split(' ');
  if (kind !== 'ended' || (result !== 'done' && result !== 'failed' && result !== 'unknown'))
    throw new SiteUnavailable(kind === 'broken' ? rest : endOf(`no answer: ${stderr}${stdout}`, secrets));
  return {
    result,
    ...(code === undefined || !/^\d+$/.test(code) ? {} : { exitCode: Number(code) }),
    output: stepOutput(output, secrets),
    tookMs: Math.max(0, Number(took)),
    repeated: repeated === '1',
  };
};

export const journalTarget = (
  shell: Shell,
  { folder, env, secrets, facts }: JournalOptions,
): UpgradeTarget => {
  const ask: UpgradeTarget['ask'] = async ({ script, env: given, timeoutMs, planHash, input }, waiting) => {
    const place = { folder, env: { ...env, ...given }, planHash };
    const call = ['ask', seconds(timeoutMs), script];
    const program = input === undefined ? programOf(place, call) : programWithInput(place, call, input);
    const { exitCode, stdout, stderr } = await shell.run(program, waiting);
    const broken = /^perennial broken (.*)\n$/.exec(stdout)?.[1];
    if (broken !== undefined) throw new SiteUnavailable(broken);
    return { exitCode, output: endOf(`${stdout}${exitCode === 0 ? '' : stderr}`, secrets) };
  };
  return {
    execute: async (order, waiting) => {
      const [script, check] = [scriptOf(order), checkOf(order)];
      const digest = createHash('sha256').update(script).digest('hex');
      if (!/^[\w./@:-]+$/.test(order.key)) throw new OrderRefused(`${order.key} is no key of an order`);
      const call = [order.key, digest, String(order.givenAt), seconds(order.step.timeoutMs), script, check];
      const program = programOf({ folder, env: { ...env, ...order.env }, planHash: order.planHash }, [
        'execute',
        ...call,
      ]);
      return outcomeOf(await shell.run(program, waiting), secrets);
    },
    ask,
    facts: async (waiting) => {
      const script = `df -Pk . | awk 'NR == 2 { printf "free=%.0f\\n", $4 * 1024 }'\n${facts ?? ''}`;
      const question = { script, planHash: '', env: {}, timeoutMs: 60_000 };
      const { exitCode, output } = await ask(question, waiting);
      if (exitCode === timedOut) throw new SiteUnavailable(msg('site.versionTimeout'));
      return parseFacts(output);
    },
    close: shell.close,
    journal: { shell, folder, env, secrets, facts },
  };
};
