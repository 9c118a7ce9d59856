/** Drafts a customer's plan from a reusable mapping. The plan contains all of it, so signatures cover the mapping too. */

import { createHash } from 'node:crypto';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { type Document, isMap, isPair, isScalar, parseDocument, visit } from 'yaml';
import { z } from 'zod';
import { formatDuration } from '../../../contracts/contract/duration/format.ts';
import type { FieldFault } from '../../../errors.ts';
import { faultsOf } from '../../../input/faults.ts';
import { parseFile } from '../../../input/yaml/parse.ts';
import { withLines } from '../../../input/yaml/with-lines.ts';
import { draftTargetSequences } from '../coverage/target-sequences.ts';
import { expandPlan } from '../plan/expand.ts';
import { readPlan } from '../plan/read.ts';
import { sheets } from '../plan/sheet-schema.ts';
import { missingStaging } from '../plan/staging.ts';
import { proposeTotals } from '../reconciliation/propose.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { draftApplication, readableTables } from './application.ts';
import { featureExclusions, openFeatures } from './coverage.ts';
import type { Draft } from './draft.ts';
import { draftExistingRows } from './existing-rows.ts';
import { cutoverGates, type DraftOptions, forTarget, frameOf, loadGates } from './frame.ts';
import { isOwnConstant } from './own-constant.ts';
import { sheetNotes } from './sheets.ts';
import { unmappedExclusions } from './unmapped.ts';

/** `text`: a plan in YAML or JSON that may leave out everything except its tables. */
export type MappingFile = { text: string; parameters?: Readonly<Record<string, string>> };

/** A parameter's value in the file is its default; null makes it required. */
const mappingHead = z.looseObject({
  name: z.string().optional(),
  site: z.string().optional(),
  verify: z.looseObject({}).optional(),
  source: z.looseObject({ timeZone: z.string().optional(), sheets: sheets.optional() }).optional(),
  target: z.looseObject({}).optional(),
  parameters: z.record(z.string(), z.string().nullable()).optional(),
});

/** Values may end up in SQL, so they hold no quotes, spaces or comment marks. */
const safeValue = /^[\p{L}\p{N}]+(?:[._:-][\p{L}\p{N}]+)*$/u;

/** Replaces each `${name}` in the document's values. */
const substitute = (
  doc: Document,
  declared: Record<string, string | null>,
  given: MappingFile['parameters'],
): FieldFault[] => {
  const faults: FieldFault[] = [];
  const refuse = (why: 'Missing' | 'Unknown' | 'Value', name: string): void => {
    faults.push({ path: '/parameters', code: 'parameter', ...msg(`mapping.parameter${why}`, { name }) });
  };
  const values = new Map(Object.entries({ ...declared, ...given }));
  for (const [name, value] of values)
    if (!Object.hasOwn(declared, name)) refuse('Unknown', name);
    else if (value === null) refuse('Missing', name);
    else if (!safeValue.test(value)) refuse('Value', name);
  visit(doc, {
    Scalar: (_, node) => {
      if (typeof node.value !== 'string') return;
      node.value = node.value.replaceAll(/\$\{(\p{L}[\p{L}\p{N}_]*)\}/gu, (whole, name: string) => {
        if (!values.has(name)) refuse('Unknown', name);
        return values.get(name) ?? whole;
      });
    },
  });
  return faults;
};

/** Makes a parameter of each constant that belongs to the plan's customer. Returns their names. */
const constantsAsParameters = (doc: Document): string[] => {
  const names: string[] = [];
  visit(doc, {
    Map: (_, column) => {
      const [name, constant] = [String(column.get('to')), column.getIn(['value', 'constant'], true)];
      if (!isScalar(constant) || constant.value === null || String(constant.value).includes('${')) return;
      if (!isOwnConstant(name, String(constant.value)) || !/^\p{L}[\p{L}\p{N}_]*$/u.test(name)) return;
      constant.value = `\${${name}}`;
      names.push(name);
    },
  });
  return names;
};

/** These are not carried over from a mapping or another customer's plan. */
const ownSettings = ['parameters', 'replaces', 'notInService'];
const cutoverSettings = ['cutover', 'rollback', 'hypercareMs'];

/** Faults have the lines of the mapping file. */
export const draftFromMapping = (
  source: SchemaInfo,
  target: SchemaInfo,
  asked: DraftOptions,
  { text, parameters }: MappingFile,
): Draft | { faults: FieldFault[] } => {
  const options = forTarget(asked, source, target);
  const parsed = parseFile(text, false);
  if ('errors' in parsed) return { faults: parsed.errors };
  const refused = (faults: FieldFault[]) => ({ faults: withLines(faults, parsed.lineOf) });
  const head = mappingHead.safeParse(parsed.value, { reportInput: true });
  if (!head.success) return refused(faultsOf(head.error));

  const doc: Document = parseDocument(text);
  const isOfOtherSite = head.data.site !== undefined && head.data.site !== options.site;
  const constants = isOfOtherSite ? constantsAsParameters(doc) : [];
  const declared = { ...Object.fromEntries(constants.map((name) => [name, null])), ...head.data.parameters };
  const faults = substitute(doc, declared, parameters);
  if (faults.length > 0) return refused(faults);
  const written = mappingHead.parse(doc.toJS());
  const zone = options.timeZone ?? written.source?.timeZone ?? defaultTimeZone;
  const given = { ...options.source, sheets: { ...written.source?.sheets, ...options.source?.sheets } };
  const frame = frameOf({ ...options, source: given, name: options.name ?? written.name }, source, zone);
  const customer = {
    ...frame,
    source: { ...written.source, ...frame.source },
    target: { ...written.target, ...frame.target },
    ...(options.loadOnly && { loadOnly: true }),
    ...(options.notInService && { notInService: true }),
  };
  const dropped = [...ownSettings, ...(options.loadOnly ? cutoverSettings : [])];
  const kept = Object.fromEntries(Object.entries(written).filter(([name]) => !dropped.includes(name)));
  const outline = readPlan({
    ...loadGates,
    ...kept,
    ...customer,
    verify: { ...loadGates.verify, ...written.verify },
  });
  if ('faults' in outline) return refused(outline.faults);

  const { tables, loadOnly, verify, exclude = [], existingRows = [] } = outline.plan;
  const role = options.appRole ?? outline.plan.application?.role;
  const application =
    outline.plan.application && role
      ? { ...outline.plan.application, role }
      : draftApplication(tables, { source, target }, role);
  const paired = draftTargetSequences(outline.plan, target);
  const excluded = [...exclude, ...(options.exclude ?? [])];
  excluded.push(...unmappedExclusions({ ...outline.plan, ...paired, exclude: excluded }, source, target));
  excluded.push(...featureExclusions(openFeatures({ ...outline.plan, exclude: excluded }, source)));
  // Few mappings between products can be reversed, so one that can says so itself.
  const gates = loadOnly
    ? loadGates
    : {
        ...cutoverGates(readableTables(tables, application), source, target),
        rollback: { strategy: 'truncate' },
      };
  const existing = draftExistingRows(tables, target);
  const additions = {
    ...paired,
    ...missingStaging(outline.plan),
    ...(options.appRole && { application: draftApplication(tables, { source, target }, options.appRole) }),
    ...(existing.tables.length > 0 && { existingRows: [...new Set([...existingRows, ...existing.tables])] }),
    ...(excluded.length > exclude.length && { exclude: excluded }),
    ...(application && { application }),
    ...Object.fromEntries(Object.entries(gates).filter(([name]) => !doc.has(name))),
  };
  // An alias may refer to an anchor in a part that is replaced.
  visit(doc, { Alias: (_, alias) => doc.createNode(alias.toJS(doc), { aliasDuplicateObjects: false }) });
  for (const name of [...dropped, ...Object.keys(customer)]) doc.delete(name);
  if (isMap(doc.contents))
    doc.contents.items.unshift(
      ...Object.entries(customer).map(([name, value]) => doc.createPair(name, value)),
    );
  for (const [name, value] of Object.entries(additions)) doc.set(name, doc.createNode(value));
  doc.setIn(['verify', 'level'], verify.level);
  const totals = proposeTotals({ plan: expandPlan(outline.plan, source, target), source, target });
  if (totals.length > 0 && !verify.totals) doc.setIn(['verify', 'totals'], doc.createNode([]));
  for (const total of totals.slice(verify.totals?.length))
    doc.addIn(['verify', 'totals'], doc.createNode(total, { flow: true }));
  // Another customer's rehearsal database must not be used.
  if (doc.hasIn(['rehearsals', 'connection'])) doc.deleteIn(['rehearsals', 'connection']);
  visit(doc, {
    Pair: (_, { key, value }, path) => {
      const section = path.find(isPair)?.key;
      const isDuration = ['phases', 'cutover'].includes(String(section)) && String(key).endsWith('Ms');
      if (isDuration && isScalar(value) && typeof value.value === 'number')
        value.value = formatDuration(value.value);
    },
  });
  doc.commentBefore = [
    ` Drafted from the mapping with SHA-256 ${createHash('sha256').update(text).digest('hex')}.`,
    ' Review `exclude`, which names what this customer has and the mapping does not use. Then run `perennial migrate validate`.',
    ...[...existing.notes, ...sheetNotes(source.tables)].map((note) => ` ${note}`),
    ...(doc.commentBefore ? [doc.commentBefore] : []),
  ].join('\n');
  const read = readPlan(doc.toJS());
  return 'faults' in read ? refused(read.faults) : { plan: read.plan, text: doc.toString({ lineWidth: 0 }) };
};
