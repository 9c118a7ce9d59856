import type { Command } from '@commander-js/extra-typings';
import type { Cli } from '@perennial/cli-kit/cli';
import { addressOf } from '@perennial/cli-kit/connection/resolve';
import { failure, usage } from '@perennial/cli-kit/failure';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { t } from '@perennial/cli-kit/language';
import { parsed } from '@perennial/cli-kit/options/common';
import { unchecked } from '@perennial/cli-kit/options/parse';
import type { Role } from '@perennial/domain/scope/rules';
import { approvalSheet, approvalsTable, statementText } from './render.ts';

type Choices = BodyOf<'/v1/approvals/{no}/challenge'>;

/** Opens the signing page with the choices filled in. The URL carries no key: the signer authenticates there. */
const signInBrowser = async (cli: Cli, no: string, choices: Choices): Promise<void> => {
  const base = addressOf('intake', cli.flags, cli).replace(/\/+$/, '');
  const url = new URL(`${base}/auth/step-up/${encodeURIComponent(no)}`);
  for (const [name, value] of Object.entries(choices)) {
    const isDefault = (name === 'purpose' || name === 'verdict') && value === 'approve';
    if (value !== undefined && !isDefault) url.searchParams.set(name, value);
  }
  cli.note(t('approval.signInBrowser'));
  cli.printResult({ url: url.href }, () => url.href);
  if (!(await cli.openBrowser?.(url.href))) cli.note(t('approval.noBrowser'));
};

export const signAtTerminal = async (cli: Cli, no: string, choices: Choices): Promise<void> => {
  const { challenge, manifest, basis } = (
    await cli.intake.post('/v1/approvals/{no}/challenge', { no, body: choices })
  ).body;
  cli.err(`${statementText(no, manifest, basis)}\n`);
  if (!cli.secret) throw usage(t('approval.noPrompt'));
  const body = {
    challenge,
    verdict: manifest.verdict,
    meaning: manifest.meaning,
    reason: choices.reason,
    password: await cli.secret(t('identity.password')),
    totp: await cli.secret(t('identity.code')),
  };
  const action = choices.purpose === 'break-glass' || choices.purpose === 'review' ? choices.purpose : 'sign';
  const reply = await cli.intake.post(`/v1/approvals/{no}/${action}`, { no, body });
  if (reply.status === 202) cli.note(t('approval.deferred'));
  await cli.print(reply, (signed) =>
    signed.summary?.en.brief ? approvalsTable([signed]) : approvalSheet(signed),
  );
};

/** Adds `approve`. `approvalOf` returns the number of the approval that the argument refers to. */
export const addApprove = (parent: Command, cli: Cli, approvalOf = async (no: string) => no): void => {
  parent
    .command('approve')
    .argument('<no>')
    .option('--reject')
    .option('--reason <text>')
    .addOption(parsed('--role <role>', unchecked<Role>))
    .option('--on-behalf-of <person>')
    .option('--break-glass')
    .option('--review')
    .option('--browser')
    .action(async (no, { reject, reason, role, onBehalfOf, breakGlass, review, browser }) => {
      if ((reject || breakGlass) && reason === undefined) throw usage(t('reason.required'));
      if (breakGlass && (reject || review))
        throw usage(t('usage.conflict', { name: '--break-glass', other: reject ? '--reject' : '--review' }));
      const purpose = breakGlass ? 'break-glass' : review ? 'review' : 'approve';
      const choices = { purpose, verdict: reject ? 'reject' : 'approve', reason, role, onBehalfOf } as const;
      await (browser ? signInBrowser : signAtTerminal)(cli, await approvalOf(no), choices);
    });
};

type Listed = { no: string; state: string };

/**
 * The approval of a run that the user should sign next; a review can wait until the rest is signed. If none awaits this
 * user, returns another pending one, so that the API explains why the user cannot sign.
 */
export const nextApproval = async (
  cli: Cli,
  type: string,
  run: { no: string; approvals: Listed[] },
): Promise<string> => {
  const query = { waitingFor: 'me', subject: `${type}/${run.no}` } as const;
  const mine = (await cli.intake.get('/v1/approvals', { query })).body.items;
  const isPending = ({ state }: Listed): boolean => state === 'pending';
  const next = mine.find(isPending) ?? mine[0] ?? run.approvals.find(isPending);
  if (!next) throw failure(t('approval.nonePending', { no: run.no }));
  return next.no;
};
