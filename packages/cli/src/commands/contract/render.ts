import { inLanguage, locale, t } from '@perennial/cli-kit/language';
import { pageColumns, wrap } from '@perennial/cli-kit/output/fit';
import { formatMoney, formatTime, lines, paragraphs, section } from '@perennial/cli-kit/output/format';
import { facts, heading, type Row, table } from '@perennial/cli-kit/output/table';
import type {
  Concession,
  Contract,
  ContractDetail,
  ContractResult,
  ContractVersion,
} from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { impactText, startedRunText } from '../run/render.ts';
import { diffTable } from './diff.ts';

const titleOf = ({ title, titleZh }: Terms): string => inLanguage(title, titleZh);

export const feeOf = ({ annualFee }: Terms): string => formatMoney(annualFee?.amount, annualFee?.currency);

export const identityOf = (contract: Terms): Row => ({
  contract: contract.id,
  version: contract.version,
  customer: contract.customer,
  title: titleOf(contract),
  effectiveFrom: formatTime(contract.effectiveFrom),
});

export const contractsTable = (contracts: Contract[]): string =>
  table(
    contracts.map((one) => {
      const { id, version, customer, from, to } = one;
      return { contract: id, version, customer, from, to, annualFee: feeOf(one), title: titleOf(one) };
    }),
  );

export const versionsTable = (versions: ContractVersion[]): string =>
  table(
    versions.map(({ version, effectiveFrom, createdAt, actor, reason }) => ({
      version,
      effectiveFrom: formatTime(effectiveFrom),
      created: formatTime(createdAt),
      actor,
      reason,
    })),
  );

const statementText = (statement: Concession['statement']): string =>
  lines(...statement[locale()].split('\n').flatMap((line) => wrap(oneLine(line), pageColumns)));

export const concessionsTable = (concessions: Concession[]): string =>
  table(
    concessions.map(({ approval, state, cost, requestedAt, signedBy }) => ({
      approval,
      state: concessionMessages(locale())(`state.${state}`),
      amount: formatMoney(cost?.amount, cost?.currency),
      created: formatTime(requestedAt),
      signer: signedBy?.name,
    })),
  );

export const appliedSheet = (result: ContractResult, dryRun: boolean | undefined): string => {
  const identity = identityOf(result.contract);
  const changes = result.diff.length > 0 && lines(heading('changes'), diffTable(result.diff));
  const { statement, approval } = result;
  if (statement) {
    const c = concessionMessages(locale());
    return paragraphs(
      facts(identity),
      statementText(statement),
      approval ? c('requested', { approval }) : lines(c('needed'), t('output.dryRun')),
    );
  }
  if (dryRun) return paragraphs(facts(identity), changes, impactText(result), t('output.dryRun'));
  if (result.created === false) return paragraphs(facts(identity), t('contract.unchanged'));
  return paragraphs(facts({ ...identity, ticketsToRecalculate: startedRunText(result.run) }), changes);
};

/** A stored contract, or one read from a file, which has no version yet. */
export type Terms = Omit<ContractDetail, 'version'> & { version?: number };

export const warningsText = (warnings?: readonly { message: string }[]) =>
  section(
    t('register.warnings'),
    warnings?.map(({ message }) => message),
  );
