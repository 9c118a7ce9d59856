import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { Cli } from '@perennial/cli-kit/cli';
import { saveFile } from '@perennial/cli-kit/files/write';
import { targetOf } from '@perennial/cli-kit/http/api';
import { open } from '@perennial/cli-kit/http/send';
import { locale } from '@perennial/cli-kit/language';
import { type BiText, biMessages } from '../messages.ts';
import { dimensions, type Filters } from '../rules.ts';

export const words = (): BiText => biMessages(locale());

export const filterOption = () =>
  new Option('--filter <name=value>').argParser((text, before: Filters | undefined): Filters => {
    const name = dimensions.find((one) => text.startsWith(`${one}=`));
    if (!name) throw new InvalidArgumentError(words()('cli.filter', { names: dimensions.join(', ') }));
    return { ...before, [name]: text.slice(name.length + 1) };
  });

export const saveCsv = async (
  cli: Cli,
  path: string,
  query: Record<string, string | undefined>,
  file: string,
): Promise<void> => {
  const response = await open({ ...targetOf(cli, 'intake'), path, query: { ...query, format: 'csv' } });
  await saveFile(cli, file, new Uint8Array(await response.arrayBuffer()));
};
