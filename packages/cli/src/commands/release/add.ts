import type { Command } from 'commander';
import { globalFlags, print } from '../../call.ts';
import type { Io } from '../../io.ts';
import { textAt } from '../../json.ts';
import { readerOf } from '../../output/reader.ts';
import { addReason, withReason } from '../../reason.ts';
import { attachFile } from '../attach.ts';
import { documentEndings, fileNamed } from '../file/kinds.ts';
import { sendFile } from '../file/send.ts';
import { releasesTable } from './table.ts';

/** POST /v1/releases */
export const addReleaseAdd = (release: Command, io: Io): void => {
  const command = release
    .command('add')
    .description('enter a release; what is released never changes, a draft may be written again')
    .argument('<file>', '.yaml, .yml or .json');
  command.option('--sbom <file>', 'what it is made of: CycloneDX or SPDX 2, in JSON');
  addReason(command, 'why a draft is written again');
  command.action(async (name: string, { reason: typed, sbom }: { reason?: string; sbom?: string }) => {
    const flags = globalFlags(command);
    const file = await fileNamed(io, name, documentEndings);
    const parts = sbom === undefined ? undefined : await attachFile(io, flags, sbom);
    const query = parts === undefined ? {} : { sbom: textAt(parts.json, 'sha256') };
    const answer = await withReason(io, flags, { command, typed }, (reason) =>
      sendFile(io, flags, '/v1/releases', file, query, reason),
    );
    print(io, flags, answer, () => releasesTable([answer.json ?? null], readerOf(io, flags)));
  });
};
