import { isCustomerRole } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/messages/translate';
import type { Block, Cell, Letterhead, PrintedDocument, Rich } from '@perennial/report-layout/page/model';
import { caveat, failure } from '@perennial/report-layout/page/sections';
import { type SignedItem, signaturesSection, signedItemOf } from '@perennial/report-layout/page/signatures';
import { validationSections } from '@perennial/report-layout/validation/sections';
import { editionText } from '../messages.ts';
import type { PrintablePack } from '../queries/pack.ts';
import { isPassing } from '../rules.ts';
import { changeSection, installedRows } from './change.ts';
import { findingsOf } from './findings.ts';
import { type PackFormatter, packFormatter } from './format.ts';
import { deviationRows, matrixTable, resultGroups, untestedRows } from './tables.ts';

export const signatureText = ({ edition, isSuperseded }: PrintablePack, { t, at }: PackFormatter): string => {
  if (!edition?.signed) return t('unsigned');
  const signed = t('signedBy', { name: edition.signed.by, time: at(edition.signed.at) });
  return [signed, edition.isRefuted && t('refuted'), isSuperseded && t('superseded')]
    .filter(Boolean)
    .join(' · ');
};

const statusOf = (
  { pack: { conclusion }, edition, laterRollback }: PrintablePack,
  { t, at }: PackFormatter,
): Rich => {
  const text = t(`conclusion.${conclusion}`);
  if (!isPassing(conclusion)) return failure(text);
  if (laterRollback?.endedAt) {
    const key = laterRollback.verdict === 'passed' ? 'rolledBackSince' : 'rollbackTriedSince';
    return caveat(`${text} · ${t(key, { time: at(laterRollback.endedAt) })}`);
  }
  if (edition?.isRefuted) return caveat(`${text} · ${t('refuted')}`);
  return edition?.signed ? { text, tone: 'good' } : caveat(`${text} · ${t('unsigned')}`);
};

const approversOf = ({ pack: { approval } }: PrintablePack, { t, list }: PackFormatter): Cell => {
  if (!approval) return caveat(t('unsigned'));
  const { no, signatures, isEmergency } = approval;
  const isVendors = !signatures.some(({ role }) => isCustomerRole(role));
  return {
    text: list(
      signatures.map(({ by: { name }, role }) => (isCustomerRole(role) ? name : t('ofVendor', { name }))),
    ),
    note: [no, isEmergency && t('emergency'), isVendors && t('protocolByVendor')].filter(Boolean).join(' · '),
  };
};

const signedItems = ({ pack, approval }: PrintablePack, { t }: PackFormatter): SignedItem[] => {
  const title = t('labelled', { label: t('conclusion'), text: t(`conclusion.${pack.conclusion}`) });
  return [
    // With its number, the plan's summary would be printed, which names the sites of other customers.
    { signatures: [], ...pack.approval, title: t('protocolItem'), no: undefined },
    ...(pack.waiver ? [{ ...pack.waiver, title: t('waiverItem'), no: undefined }] : []),
    approval ? signedItemOf(title, approval) : { title: t('conclusion'), no: undefined, signatures: [] },
  ];
};

export const packDocument = (of: PrintablePack, lang: Locale, { nameOf }: Letterhead): PrintedDocument => {
  const { pack, hash, edition, isSuperseded } = of;
  const { no, protocol, requirements, installation } = pack;
  const f = packFormatter(pack, lang);
  const { t, v, at } = f;
  const { results, problems, gaps } = findingsOf(pack, f);
  const isProtocol = installation.at === undefined;
  const use = protocol.intendedUse ? f.localized(protocol.intendedUse) : t('noUse');
  const figure = ({ length }: unknown[], label: string) => ({ value: String(length), label });
  return {
    lang,
    no,
    kind: t(isProtocol ? 'kind.protocol' : 'kind'),
    title: `${pack.siteName} · ${pack.product} ${protocol.to}`,
    status: isProtocol ? caveat(t('state.cancelled')) : statusOf(of, f),
    ...(!edition?.signed && !isProtocol && { watermark: t('unsigned') }),
    ...(isSuperseded && { watermark: t('superseded') }),
    facts: [
      [t('customer'), pack.customerName],
      [t('upgrade'), `${pack.upgrade} · ${protocol.from} → ${protocol.to}`],
      [t('installedAt'), { text: installation.at === undefined ? '–' : at(installation.at), note: f.zone }],
      [t('protocolBy'), approversOf(of, f)],
      [t('edition', { number: pack.edition }), signatureText(of, f)],
      ...pack.earlierEditions.map((one): [string, Cell] => [
        t('edition', { number: one.number }),
        editionText(t, one, at),
      ]),
    ],
    figures: [
      figure(requirements, t('requirements')),
      figure(
        requirements.filter(({ tests }) => tests.length > 0),
        t('toTest'),
      ),
      figure(
        requirements.filter(({ result }) => result === 'passed'),
        t('result.passed'),
      ),
      figure(pack.deviations, t('deviations')),
    ],
    summary: isProtocol
      ? []
      : [
          { title: t('conclusion'), lines: [...problems.map(failure), ...results] },
          { title: v('notTested'), lines: gaps },
        ],
    sections: validationSections(
      {
        use: use.split(/\n+/).map((text): Block => ({ kind: 'text', text })),
        context: [changeSection(pack, f, nameOf)],
        installed: installedRows(pack, f),
        deviations: deviationRows(pack, f),
        // Before the upgrade, the tests are still to come.
        notTested: untestedRows(
          isProtocol ? { ...pack, requirements: requirements.map((one) => ({ ...one, tests: [] })) } : pack,
          f,
        ),
        limits: [t('limit.scope'), t('limit.reported')],
        signatures: signaturesSection(signedItems(of, f), { lang, at }),
        matrix: matrixTable(pack, f, nameOf),
        results: resultGroups(pack, f),
      },
      lang,
    ),
    proof: {
      title: t('proof'),
      lead: t('proof.lead'),
      hash,
      facts: [['SHA-256', { text: hash, code: true }]],
    },
    pages: t('pages').split('#'),
  };
};
