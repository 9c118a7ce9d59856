import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { dimensions, type Filters } from '@perennial/domain/bi/rules';
import { type BiText, biMessages } from '@perennial/messages/bi';
import type { Cli } from '../../cli.ts';
import { saveFile } from '../../files/write.ts';
import { targetOf } from '../../http/api.ts';
import { open } from '../../http/send.ts';
import { locale } from '../../language.ts';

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
