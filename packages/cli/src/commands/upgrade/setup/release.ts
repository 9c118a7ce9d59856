import { basename } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { textFile } from '@perennial/cli-kit/files/read';
import { inLanguage } from '@perennial/cli-kit/language';
import type { UpgradeSetup } from '@perennial/client/client';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { isSameVersion } from '@perennial/domain/delivery/release/versions';
import { releaseFieldsOf, releaseRequestOf } from '@perennial/features/customers/upgrade-setup/rules/release';
import { hashOfFile, uploadArtefact } from '../../release/upload.ts';
import { ask, choose, type Options, u } from './ask.ts';

export type ReleaseOptions = Options & { paths?: string[] };

/** Publishes a new release, or corrects an existing one with what the options give. Returns its ID. */
export const publishRelease = async (
  cli: Cli,
  options: ReleaseOptions,
  { products }: UpgradeSetup,
): Promise<string> => {
  const { intake } = cli;
  const { id: product, from: previous } = await choose(cli, options, 'product', products);
  const typed = await ask(cli, options, 'version');
  const releases = (await intake.get('/v1/releases', { query: { product } })).body.items;
  const old = releases.find((one) => isSameVersion(one.version, typed));
  const version = old?.version ?? typed;
  const id = releaseId({ product, version });

  // A command line with the notes is complete, and takes the defaults for the rest.
  const known = old
    ? { notes: inLanguage(old.notes.en, old.notes.zh), kind: old.kind, from: old.from, files: '', ...options }
    : { ...(options.notes && { kind: 'feature', from: previous, files: '' }), ...options };
  const notes = await ask(cli, known, 'notes');
  const kind = await ask(cli, known, 'kind', 'feature');
  const from = await ask(cli, known, 'from', previous);
  const paths = options.paths?.length ? options.paths : ((await ask(cli, known, 'files')) ?? []);
  const artefacts = await Promise.all(
    paths.map(async (path) => ({ name: basename(path), sha256: await hashOfFile(cli, path) })),
  );

  const { text, sbom } = releaseRequestOf({
    ...old,
    ...releaseFieldsOf({ product, version, notes, kind, from, artefacts }, old),
  });
  const file = textFile(id, text, 'application/json');
  await intake.post('/v1/releases', { file, query: { sbom }, reason: old && u('correction') });
  for (const path of paths) await uploadArtefact(cli, id, path);
  return id;
};
