import { requireCovered } from '@perennial/domain/access/covered';
import { policies } from '@perennial/domain/approval/policies';
import { counted } from '@perennial/domain/approval/quorum/rules';
import { periodDates } from '@perennial/domain/attainment/period';
import { currencyOf } from '@perennial/domain/contract/currency';
import { periodAt } from '@perennial/domain/contract/periods';
import type { Contract } from '@perennial/domain/contract/rules';
import { textHash } from '@perennial/domain/hash/text';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { canonicalText } from '@perennial/domain/signature/canonicalize';
import { addDays, dateAt, earlier, spanOf } from '@perennial/domain/time/dates';
import { approvalFor, type Wanted } from '@perennial/store/approval/find';
import type { Store } from '../../store.ts';
import { type LoadedStatement, type Statement, type StatementLine, statementSubject } from '../model.ts';
import type { SubmittedStatement } from '../records.ts';
import { balancesOf } from '../rules/ledger.ts';
import { ledgerOf } from './ledger.ts';
import type { Accounts } from './port.ts';

type WithLedger = LoadedStatement & { ledger: StatementLine[] };

export const confirmationOf = ({ tenant, customer, no, hash }: SubmittedStatement): Wanted => ({
  tenant,
  customer,
  subject: { type: statementSubject, id: no },
  gate: 'confirm',
  record: { type: statementSubject, id: no, version: 1, hash },
  policy: policies.customer,
});

export const loadSubmitted = async (store: Store, record: SubmittedStatement): Promise<WithLedger> => {
  const { no, text, hash, ledger } = record;
  const approval = await approvalFor(store, confirmationOf(record));
  const [signature] =
    approval && (approval.state === 'approved' || approval.state === 'executing') ? counted(approval) : [];
  const unsigned = approval?.state === 'pending' ? 'pending' : 'returned';
  return {
    statement: JSON.parse(text),
    no,
    text,
    hash,
    ledger,
    approval: approval?.no,
    state: signature ? 'confirmed' : unsigned,
    signer: signature && { name: signature.by.name, at: signature.at },
  };
};

/** Oldest first. */
const submittedOf = async (
  store: Store,
  scope: Scope,
  filter: { contract: string; to: string; from?: string },
): Promise<WithLedger[]> =>
  Promise.all(
    (await store.statements.list(scope, filter)).items.map((record) => loadSubmitted(store, record)),
  );

/** From today's records, even if the period has a confirmed statement. */
export const draftStatement = async (
  store: Store,
  { tenant, requestId }: Scope,
  contract: Contract,
  name: string,
  now: number,
): Promise<WithLedger> => {
  const { id, customer, timeZone } = contract;
  const scope = { tenant, requestId, customer, actor: systemActor };
  const period = { name, ...periodDates(name) };
  const through = earlier(period.to, dateAt(timeZone, now));
  const [ledger, before, { name: customerName = customer } = {}] = await Promise.all([
    ledgerOf(store, scope, contract, through),
    submittedOf(store, scope, { contract: id, to: addDays(period.from, -1) }),
    store.registers.get(scope, 'customers', customer),
  ]);
  const balances = balancesOf(ledger, period, before.findLast(({ state }) => state === 'confirmed')?.ledger);
  const statement: Statement = {
    contract: id,
    customer,
    customerName,
    currency: currencyOf(contract),
    timeZone,
    period,
    through,
    ...balances,
  };
  const text = canonicalText(statement);
  return { statement, text, hash: textHash(text), state: 'draft', ledger };
};

export const statementOf = async (
  store: Store,
  scope: Scope,
  contract: Contract,
  name: string,
  now: number,
): Promise<WithLedger> => {
  const submitted = await submittedOf(store, scope, { contract: contract.id, ...periodDates(name) });
  const confirmed = submitted.findLast(({ state }) => state === 'confirmed');
  if (confirmed) return confirmed;
  const draft = await draftStatement(store, scope, contract, name, now);
  return submitted.findLast(({ hash }) => hash === draft.hash) ?? draft;
};

export const accounts = (storeOf: () => Store, now: () => number): Accounts => ({
  async read(scope, { contract: id, period, no }) {
    const store = storeOf();
    const record = no === undefined ? undefined : await store.statements.get(scope, no);
    const contract = await store.contracts.get(scope, id ?? record?.contract ?? '');
    if (!contract || (no !== undefined && record?.contract !== contract.id)) return undefined;
    const name = period ?? periodAt({ ...contract, periods: 'contract' }, 'year', now()).name;
    const found = record
      ? await loadSubmitted(store, record)
      : await statementOf(store, scope, contract, name, now());
    const { startsAt, endsAt } = spanOf(contract.timeZone, found.statement.period);
    requireCovered(scope, found.statement.period.name, startsAt, Math.min(endsAt, now()));
    return found;
  },
});
