/** The contract, statements, documents and certificates of a year, as the customer's owner may see them. */

import { isWithin } from '@perennial/domain/contracts/attainment/in-period';
import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { statementSubject } from '../../../billing/statement/model.ts';
import { loadSubmitted } from '../../../billing/statement/queries/submitted.ts';
import { statementDocument } from '../../../billing/statement/report/document.ts';
import { papersOf } from '../../../contracts/amendment/queries/papers.ts';
import { textOf } from '../../../quality/document/queries/content.ts';
import { asOf } from '../../../quality/document/rules/steps.ts';
import { loadCertificate } from '../../../quality/training/queries/certificate.ts';
import { trainingFacts } from '../../../quality/training/queries/facts.ts';
import { visibilityOf } from '../../../quality/training/queries/visible.ts';
import { certificateDocument, revisionDocument } from '../../../quality/training/report/printed.ts';
import { changes } from './changes.ts';
import type { ExportedYear, Item } from './item.ts';
import { contractPage } from './pages/contract.ts';
import { withPage } from './pages/page.ts';

const asOwner = (scope: Scope): Scope => ({ ...scope, actor: { ...scope.actor, role: 'customer-owner' } });

const versions = async (of: ExportedYear): Promise<Item[]> => {
  const [{ store, scope }, { id }] = [of, of.contract];
  const papers = await papersOf(store, scope, id);
  const items: Item[] = [];
  for (const { version, effectiveFrom } of await store.contracts.versions(scope, id)) {
    const contract = await store.contracts.get(scope, id, version);
    if (!contract) throw notFound(msg('contract.notFound', { contract: id }));
    const item: Item = {
      folder: 'contract',
      name: `v${version}`,
      text: canonicalize(contract),
      stream: `contract/${id}`,
      version,
      attachments: papers.filter((one) => one.version === version),
    };
    items.push(withPage(of, item, (fmt) => contractPage(contract, effectiveFrom, fmt)));
  }
  return items;
};

const statements = async ({
  store,
  scope,
  contract,
  year,
  lang,
  letterhead,
}: ExportedYear): Promise<Item[]> => {
  const { items } = await store.statements.list(scope, { contract: contract.id });
  const loaded = await Promise.all(
    items
      .filter(({ from, to }) => from <= year.to && year.from <= to)
      .map((one) => loadSubmitted(store, one)),
  );
  return loaded.flatMap((one): Item | [] =>
    one.state === 'confirmed' && one.no
      ? {
          folder: 'statements',
          name: one.no,
          subject: `${statementSubject}/${one.no}`,
          text: one.text,
          document: statementDocument(one, lang, letterhead),
        }
      : [],
  );
};

const documents = async ({ store, scope, period, lang, now }: ExportedYear): Promise<Item[]> => {
  const { revisionsOf } = await visibilityOf(store, asOwner(scope), now);
  const items: Item[] = [];
  for (const stored of (await store.documents.list(vendorOf(scope))).items) {
    const found = { ...stored, revisions: revisionsOf(asOf(stored, now)) };
    for (const revision of found.revisions) {
      const { number, content, effectiveAt = Infinity, retiredAt, destruction } = revision;
      if (effectiveAt >= period.to || (retiredAt ?? Infinity) <= period.from) continue;
      const { title, sha256, file } = content;
      items.push({
        folder: 'documents',
        name: `${found.no}-r${number}`,
        title: `${found.no} ${title}`,
        text: JSON.stringify(
          { no: found.no, revision: number, title, sha256, effectiveAt, retiredAt },
          null,
          2,
        ),
        document: revisionDocument(found, revision, await textOf(store, scope, found, revision), {
          lang,
          now,
        }),
        attachments: destruction ? [] : [{ sha256, name: file?.name ?? 'text.md' }],
      });
    }
  }
  return items;
};

const certificates = async ({ store, scope, period, lang, now }: ExportedYear): Promise<Item[]> => {
  const { records } = await trainingFacts(store, asOwner(scope), now);
  const items: Item[] = [];
  for (const { id, method, date } of records) {
    if (method === 'reading' || !isWithin(date, period)) continue;
    const { certificate, text } = await loadCertificate(store, asOwner(scope), id, now);
    const document = certificateDocument(certificate, textHash(text), lang);
    items.push({
      folder: 'certificates',
      name: `${items.length + 1}`,
      title: `${certificate.name} · ${certificate.title}`,
      text,
      document,
    });
  }
  return items;
};

export const paperSources = [versions, statements, changes, documents, certificates];
