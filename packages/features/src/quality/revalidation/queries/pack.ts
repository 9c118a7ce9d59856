import type { PastRollback, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { notFound } from '@perennial/domain/errors';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { requirementsInForce } from '../../requirement/queries/in-force.ts';
import { vendorResults } from '../../requirement/queries/vendor-results.ts';
import { composePack } from '../rules/compose.ts';
import { releasesBetween } from '../rules/impact.ts';
import type { Pack, PackFacts } from '../rules/pack.ts';
import { specsFor } from '../rules/tests.ts';
import { type Edition, lastSigned, type Revalidation, rehearsalTarget } from '../rules.ts';

/** The caller has read the record within its own scope. Its upgrade may be one of several customers. */
export const scopeOf = ({ tenant, no }: Revalidation): Scope => vendorOf({ tenant, requestId: no });

export const siteUpgradeOf = async (store: Store, record: Revalidation): Promise<SiteUpgrade> => {
  const site = await store.siteUpgrades.get(scopeOf(record), record.upgrade, record.site);
  if (!site) throw notFound(msg('upgrade.notFound', { no: record.upgrade }));
  return site;
};

const ownTickets = async (store: Store, record: Revalidation, numbers: string[]): Promise<string[]> => {
  const found = await Promise.all([...new Set(numbers)].map((no) => store.tickets.get(scopeOf(record), no)));
  return found.flatMap((one) => (one?.record.customer === record.customer ? one.record.no : []));
};

const factsOf = async (store: Store, record: Revalidation): Promise<PackFacts> => {
  const { tenant, customer, upgrade, product, protocols } = record;
  const scope = scopeOf(record);
  const site = await siteUpgradeOf(store, record);
  const protocol = protocols.find(({ planHash }) => planHash === site.planHash) ?? protocols.at(-1);
  const run = await store.upgrades.get(scope, upgrade);
  const stored = protocol && (await store.upgrades.plan(tenant, protocol.planHash));
  if (!protocol || !stored || !run) throw notFound(msg('upgrade.notFound', { no: upgrade }));
  const { plan } = stored;
  const signedFor = async (gate: 'plan' | 'waiver'): Promise<ApprovalRecord | undefined> => {
    const found = run.approvals
      .filter(
        (one) => one.gate === gate && one.planHash === protocol.planHash && one.planHash === site.planHash,
      )
      .findLast(({ begun, state }) => begun || state === 'approved' || state === 'executing');
    return found && store.approvals.get(scope, found.no);
  };
  const modules = await store.registers.getMany(scope, 'modules', protocol.modules ?? []);
  const releases = releasesBetween(await store.releases.list(scope, { product }), protocol.from, protocol.to);
  const runs = await Promise.all(
    [rehearsalTarget, record.site].map((target) => store.testRuns.list(scope, { upgrade, target })),
  );
  const names = new Map(
    (await store.registers.names({ ...scope, customer })).map(({ id, name }) => [id, name]),
  );
  const { items: others } = await store.revalidations.list(scope, { site: record.site });
  const earlier = others.filter(
    (one) =>
      one.openedAt < record.openedAt &&
      one.product === product &&
      one.version === protocol.to &&
      one.state !== 'planned' &&
      one.state !== 'cancelled',
  );
  return {
    record,
    earlier: earlier.map(({ no }) => no),
    protocol,
    plan,
    site,
    releases,
    evidence: await store.siteUpgrades.evidence(site),
    fixes: await ownTickets(
      store,
      record,
      releases.flatMap(({ fixes = [] }) => fixes),
    ),
    isOwnPlan: run.customer === customer && protocol.rehearsal?.kind !== 'elsewhere',
    approval: await signedFor('plan'),
    waiver: await signedFor('waiver'),
    moduleName: (id) => {
      const { name: en = id, nameZh: zh = en } = modules.get(id) ?? {};
      return { zh, en };
    },
    runs: runs.flatMap(({ items }) => items),
    vendorResults: await vendorResults(store, scope, plan.release, specsFor(plan, customer)),
    inForce: await requirementsInForce(store, scope, product, [customer]),
    nameOf: (id) => names.get(id) ?? id,
  };
};

/** `edition`: set if it is the text that was submitted. */
export type LoadedPack = { pack: Pack; text: string; hash: string; edition?: Edition };

/** The pack as the records are now. */
export const currentPack = async (store: Store, record: Revalidation): Promise<LoadedPack> => {
  const isSubmitted = record.state === 'awaitingSignature' || record.state === 'signed';
  const pack = composePack(await factsOf(store, record), record.editions.length + (isSubmitted ? 0 : 1));
  const text = canonicalText(pack);
  return { pack, text, hash: textHash(text) };
};

export const submittedPack = async (
  store: Store,
  record: Revalidation,
  edition: Edition,
): Promise<LoadedPack> => {
  const file = await store.attachments.get(scopeOf(record), edition.hash);
  if (!file) throw notFound(msg('attachment.notFound'));
  const text = new TextDecoder().decode(file.bytes);
  return { pack: JSON.parse(text), text, hash: edition.hash, edition };
};

/** The given edition, or else the one that is signed or waits for its signature, or else the draft. */
export const loadPack = (store: Store, record: Revalidation, number?: number): Promise<LoadedPack> => {
  const { no, state, editions } = record;
  if (number === undefined && state !== 'signed' && state !== 'awaitingSignature')
    return currentPack(store, record);
  const edition = editions[(number ?? editions.length) - 1];
  if (!edition) throw notFound(msg('record.notFound', { id: `${no}/${number}` }));
  return submittedPack(store, record, edition);
};

/** `isSuperseded`: a later edition has been signed. `laterRollback`: the first rollback that the edition does not record. */
export type PrintablePack = LoadedPack & {
  approval: ApprovalRecord | undefined;
  isSuperseded: boolean;
  laterRollback?: PastRollback | undefined;
};

export const printablePack = async (
  store: Store,
  record: Revalidation,
  number?: number,
): Promise<PrintablePack> => {
  const loaded = await loadPack(store, record, number);
  const no = loaded.edition?.approval;
  const { rollbacks = [], rollback } = await siteUpgradeOf(store, record);
  const { outcome, at = Infinity } = loaded.pack.installation;
  const later = [...rollbacks, rollback].find((one) => (one?.endedAt ?? 0) > at);
  return {
    ...loaded,
    laterRollback: outcome === 'done' ? later : undefined,
    approval: no === undefined ? undefined : await store.approvals.get(scopeOf(record), no),
    isSuperseded: loaded.pack.edition < (lastSigned(record)?.number ?? 0),
  };
};

/** Whether the records have changed since the pack was submitted. A new requirement does not concern its protocol. */
export const isStale = async (store: Store, record: Revalidation): Promise<boolean> => {
  if (record.state !== 'awaitingSignature') return false;
  const [{ pack }, submitted] = await Promise.all([currentPack(store, record), loadPack(store, record)]);
  return canonicalText({ ...pack, uncovered: submitted.pack.uncovered }) !== submitted.text;
};
