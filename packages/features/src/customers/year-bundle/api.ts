import { DomainError, notFound } from '@perennial/domain/errors';
import { requireCovered } from '@perennial/domain/platform/access/covered';
import { loadLetterhead } from '@perennial/feature-kit/report/letterhead';
import { langParameter } from '@perennial/feature-kit/report/report-file';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { SealKey } from '@perennial/store/platform/audit/seal-port';
import retry from 'p-retry';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { postLedger } from '../../billing/statement/actions/post.ts';
import { requireSealing, withSealKey } from '../../platform/audit/actions/seal-key.ts';
import { readableFiles } from '../../platform/audit/bundle/readable.ts';
import { sendBundle } from '../../platform/audit/bundle/send.ts';
import { storedSource } from '../../platform/audit/bundle/stored-source.ts';
import { type BundleSource, bundleFiles } from '../../platform/audit/bundle/write.ts';
import { reviewedYear } from '../annual-review/queries/year.ts';
import { yearDelivery } from '../contract-year/queries/delivered.ts';
import { contentsOf, fileOf } from './api/contents.ts';
import type { ExportedYear } from './api/item.ts';
import { type Proof, proofsIn, proofsOf } from './api/proofs.ts';
import { relatedOf } from './api/related.ts';

const query = z.strictObject({ lang: langParameter });
const sealing = { retries: 39, minTimeout: 250, factor: 1 };

/** Waits until a signed checkpoint covers the export's own event. */
const sealedLog = async (
  of: ExportedYear,
  key: SealKey,
  stream: string,
  hash: string,
): Promise<{ source: BundleSource; anchor: Proof }> => {
  const { store, scope } = of;
  const notSealed = new DomainError('store.unavailable', msg('bundle.notSealed'));
  return retry(
    async () => {
      const anchor = (await proofsIn(of, stream)).find(({ event }) => event.includes(hash));
      const source = anchor && (await storedSource(store.seals, scope.tenant, key));
      if (anchor && source && anchor.leaf < source.size) return { source, anchor };
      throw notSealed;
    },
    { ...sealing, shouldRetry: ({ error }) => error === notSealed },
  );
};

export const routes: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/contract-years/:id/export',
    permission: 'contract-year.export',
    summary: 'Export the evidence of a contract year',
    description: 'A .tar.gz with an index page and its own verifier. It is the same whoever asks.',
    tag: 'Audit trail',
    query,
    statuses: { 200: 'The bundle', 503: 'The audit log is not being sealed' },
    response: 'application/gzip',
    handle: async (c, { readQuery }) => {
      const [{ scope }, { store }, id] = [c.var, deps, c.req.param('id')];
      const { lang } = readQuery();
      const year = await reviewedYear(store, scope, id, deps.now());
      const delivery = year && (await yearDelivery(store, year.scope, id, year.now));
      if (!year || !delivery) throw notFound(msg('contractYear.notFound', { id }));
      const { name, from, to } = year.period;
      requireCovered(scope, name, from, year.until);
      await requireSealing(deps, scope.tenant);

      const letterhead = await loadLetterhead(store, year.scope, lang);
      const of = {
        ...year,
        store,
        lang,
        letterhead,
        evidence: delivery.services.flatMap(({ evidence }) => evidence),
      };
      const [{ tenant }, { customer }, stream] = [scope, year.contract, `year-bundle/${id}`];
      // Posting comes first, so that it does not count as a change during the export.
      await postLedger(store, scope, customer, year.now);
      const changedSince = await store.customerLog.watch({ tenant, customer });
      const { entries, files, stored, manifestHash, streams } = await contentsOf(of, deps);
      const rows = files.length + stored.length;
      await store.exports.note(
        scope,
        { what: 'year-bundle', format: 'tar.gz', of: id, rows, customer, file: manifestHash },
        stream,
      );
      const { source, anchor } = await withSealKey(deps, tenant, (key) =>
        sealedLog(of, key, stream, manifestHash),
      );
      const proofs: Record<string, Proof[]> = { 'year.json': [anchor] };
      for (const { item, path, signatures } of entries) proofs[path] = await proofsOf(of, item, signatures);

      const period = { name, from: new Date(from).toISOString(), to: new Date(to).toISOString() };
      const range = await store.seals.rangeOf(tenant, period);
      const leaves = { from: Math.min(range.from, source.size), to: Math.min(range.to, source.size) };
      const related = await relatedOf(of, {
        recorded: streams,
        changing: await changedSince(),
        leaves,
        size: source.size,
      });
      const readable = [
        ...files,
        fileOf('related.json', JSON.stringify(related)),
        fileOf('proofs.json', JSON.stringify(proofs)),
        ...(await readableFiles({ tenant, customer, period })),
      ];
      const refiled = await store.tickets.staffOnly(tenant);
      return sendBundle(
        c,
        deps,
        id,
        bundleFiles(source, { customer, refiled, period, leaves, readable, stored }),
      );
    },
  });
};
