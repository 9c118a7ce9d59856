import { createHash } from 'node:crypto';
import { createReadStream, openAsBlob } from 'node:fs';
import { resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { causeOf, usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import type { ArtefactUpload } from '@perennial/client/client';
import { artefactLimits } from '@perennial/domain/delivery/release/rules';

export const hashOfFile = async (cli: Cli, name: string): Promise<string> => {
  const hash = createHash('sha256');
  try {
    for await (const chunk of createReadStream(resolve(cli.cwd, name))) hash.update(chunk);
  } catch (error) {
    throw usage(t('file.unreadable', { name, cause: causeOf(error) }));
  }
  return hash.digest('hex');
};

/** Continues where an earlier upload of the file stopped. */
export const uploadArtefact = async (cli: Cli, id: string, name: string): Promise<ArtefactUpload> => {
  const sha256 = await hashOfFile(cli, name);
  const whole = await openAsBlob(resolve(cli.cwd, name));
  const { items } = (await cli.intake.get('/v1/releases/{id}/artefacts', { id })).body;
  let upload = items.find((one) => one.sha256 === sha256);
  while (!upload?.complete) {
    const offset = upload?.received ?? 0;
    const bytes = new Uint8Array(await whole.slice(offset, offset + artefactLimits.partBytes).arrayBuffer());
    const file = { name, bytes, type: 'application/octet-stream' };
    const query = { sha256, bytes: whole.size, offset };
    upload = (await cli.intake.post('/v1/releases/{id}/artefacts', { id, query, file })).body;
  }
  return upload;
};
