import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { unlessNotFound, usage } from '@perennial/cli-kit/failure';
import { documentTypes, importCommand, readUpload, typeOf } from '@perennial/cli-kit/files/read';
import { t } from '@perennial/cli-kit/language';
import { integer } from '@perennial/cli-kit/options/common';
import { formatValue } from '@perennial/cli-kit/output/format';
import { type Row, table } from '@perennial/cli-kit/output/table';
import type { FieldChange } from '@perennial/client/client';

/** The fields of an object. A missing value has none; any other value returns undefined. */
const fieldsOf = (value: unknown): Map<string, unknown> | undefined =>
  typeof (value ?? {}) === 'object' && !Array.isArray(value)
    ? new Map(Object.entries(value ?? {}))
    : undefined;

const valueText = (value: unknown): string =>
  Array.isArray(value) ? value.map(formatValue).join(', ') || '[]' : formatValue(value ?? '-');

/** One row per single value, also inside an object that was added or removed as a whole. */
const rowsOf = ({ path, old, new: next }: FieldChange): Row[] => {
  const [before, after] = [fieldsOf(old), fieldsOf(next)];
  const keys = before && after ? [...new Set([...before.keys(), ...after.keys()])] : [];
  if (keys.length === 0) return [{ path, oldValue: valueText(old), newValue: valueText(next) }];
  return keys.flatMap((key) =>
    rowsOf({
      path: `${path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`,
      old: before?.get(key),
      new: after?.get(key),
    }),
  );
};

export const diffTable = (changes: FieldChange[]): string => table(changes.flatMap(rowsOf), []);

/** By default the latest version and the one before it. */
const versionsToCompare = async (cli: Cli, id: string, { from, to }: { from?: number; to?: number }) => {
  if (from !== undefined && to !== undefined) return { from, to };
  const known = (await cli.intake.get('/v1/contracts/{id}/versions', { id })).body.items.map(
    ({ version }) => version,
  );
  const last = to ?? Math.max(0, ...known);
  const first = from ?? Math.max(0, ...known.filter((version) => version < last));
  if (first < 1 || last < 1) throw usage(t('contract.noEarlierVersion', { id, last }));
  return { from: first, to: last };
};

export const addContractDiff: AddCommands = (contract, cli) => {
  const { intake } = cli;
  importCommand(contract, 'diff')
    .argument('<id-or-file>')
    .addOption(integer('--from <version>'))
    .addOption(integer('--to <version>'))
    .action(async (name, { encoding, dateOrder, ...range }) => {
      const same = t('contract.noDifference');
      if (typeOf(name, documentTypes) === undefined) {
        const query = await versionsToCompare(cli, name, range);
        return cli.print(
          intake.get('/v1/contracts/{id}/diff', { id: name, query }),
          ({ items }) => diffTable(items) || same,
        );
      }
      if (Object.keys(range).length > 0) throw usage(t('contract.rangeNeedsId', { name }));
      const reply = await intake.post('/v1/contracts', {
        file: await readUpload(cli, name),
        query: { dryRun: true, encoding, dateOrder },
      });
      const { diff, contract: next } = reply.body;
      // The dry run of a new contract has an empty diff too.
      const isNew =
        diff.length === 0 &&
        next.version === 1 &&
        !(await intake.get('/v1/contracts/{id}', { id: next.id }).catch(unlessNotFound));
      await cli.print(reply, () => (isNew ? t('contract.new') : diffTable(diff) || same));
    });
};
