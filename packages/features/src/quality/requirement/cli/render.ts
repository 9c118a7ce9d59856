import { bilingual, locale, named } from '@perennial/cli-kit/language';
import { joined, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type {
  Requirement,
  RequirementList,
  SavedRequirements,
  VendorEvidence,
} from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { countChanges, requirementMessages } from '../messages.ts';

export const words = () => requirementMessages(locale());

const rowOf = ({ key, customer, module, risk, title }: Requirement | SavedRequirements['items'][number]) => ({
  id: key,
  customer,
  module,
  risk: words()(`risk.${risk}`),
  title: bilingual(title),
});

export const listSheet = ({ items, intendedUses }: RequirementList): string =>
  paragraphs(
    ...intendedUses.map(({ product, customer, text }) =>
      labelled(joined(' ', words()('intendedUse'), product, customer), bilingual(text)),
    ),
    table(
      items.map((one) => ({
        ...rowOf(one),
        product: one.product,
        note: one.retired ? words()('retired') : words()('testCount', { n: one.tests.length }),
      })),
    ) || words()('none'),
  );

export const requirementSheet = (one: Requirement): string => {
  const t = words();
  return paragraphs(
    facts({ ...rowOf(one), regulations: one.regulation, state: one.retired && t('retired') }),
    lines(
      ...(['tables', 'interfaces', 'customizations'] as const).map(
        (list) => one[list].length > 0 && labelled(t(list), one[list].join(', ')),
      ),
    ),
    ...one.tests.map(({ id, kind, role, writes, instruction, probe, expect, expected, case: name }) =>
      lines(
        joined(' · ', id, t(`kind.${kind}`), named('role', role), writes && t('writes.true')),
        instruction ? bilingual(instruction) : probe ? JSON.stringify({ probe, expect }) : name,
        labelled(t('expected'), bilingual(expected)),
      ),
    ),
  );
};

export const savedSheet = ({ items, intendedUse, warnings, ignored, dryRun }: SavedRequirements): string => {
  const t = words();
  return paragraphs(
    table(
      items
        .filter(({ change }) => change !== 'unchanged')
        .map((one) => ({
          ...rowOf(one),
          changes: joined(' · ', t(`change.${one.change}`), ...one.fields.map((field) => t(field))),
        })),
    ),
    lines(...[...warnings, ...ignored].map(({ message }) => oneLine(message))),
    lines(
      intendedUse && labelled(t('intendedUse'), t(`change.${intendedUse}`)),
      (items.length > 0 || !intendedUse) && t('summary', countChanges(items)),
      dryRun && t('dryRun'),
    ),
  );
};

export const evidenceSheet = ({ files, tests, uncounted }: VendorEvidence): string => {
  const t = words();
  return paragraphs(
    table(
      files.map(({ file, cases, notPassed }) => ({
        name: file.name,
        result: t('cases', cases),
        details: notPassed.join(', '),
      })),
    ),
    table(
      tests.map(({ key, customer, state, results, case: name }) => ({
        id: key,
        customer,
        name,
        result: t(`state.${state}`),
        details: [...new Set(results.flatMap(({ notPassed }) => notPassed))].join(', '),
      })),
    ) || t('noJunitTests'),
    lines(...uncounted.map((one) => oneLine(t(`uncounted.${one.cause}`, one)))),
  );
};
