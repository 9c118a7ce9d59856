import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale, t } from '@perennial/cli-kit/language';
import { type BodyOptions, bodyOptions } from '@perennial/cli-kit/options/body';
import { decimal } from '@perennial/cli-kit/options/parse';
import { withReason } from '@perennial/cli-kit/options/reason';
import { labelled, lines } from '@perennial/cli-kit/output/format';
import type { OpeningPosition } from '@perennial/client/client';
import { openingFacts } from '@perennial/compose/opening';
import type { OpeningInput } from '@perennial/domain/contracts/opening/schema';

const minorUnits = (text: string): number => {
  if (/^-?\d+$/.test(text)) return Number(text);
  throw new InvalidArgumentError(t('statement.amountFormat'));
};

/** `name=value`, or `name=value@more`. */
const partsOf = (text: string): [string, string, string | undefined] => {
  const [, name, value, more] = /^([^=]+)=([^@]+)(?:@(.+))?$/.exec(text) ?? [];
  if (!name || !value) throw new InvalidArgumentError(t('contract.openingFormat'));
  return [name, value, more];
};

const options: BodyOptions<OpeningInput> = {
  recordsFrom: '--records-from <date>',
  paid: { flags: '--paid <minor-units>', parse: minorUnits },
  balance: { flags: '--balance <minor-units>', parse: minorUnits },
  discount: { flags: '--discount <minor-units>', parse: minorUnits },
  invoiced: { flags: '--invoiced <minor-units>', parse: minorUnits },
  moneyOn: '--money-on <date>',
  used: {
    flags: '--used <entry>',
    repeat: true,
    parse: (text) => {
      const [service, amount, on] = partsOf(text);
      return { service, amount: decimal(amount), on };
    },
  },
  delivered: {
    flags: '--delivered <entry>',
    repeat: true,
    parse: (text) => {
      const [kind, on, site] = partsOf(text);
      return { kind, on, site };
    },
  },
};

const empty: OpeningInput = {
  recordsFrom: null,
  paid: null,
  balance: null,
  discount: null,
  invoiced: null,
  used: [],
  delivered: [],
};

const sheet = (opening: OpeningPosition): string =>
  lines(...openingFacts(opening, locale()).map(([name, text]) => labelled(name, text)));

export const addOpening: AddCommands = (contract, cli) => {
  const path = '/v1/contracts/{id}/opening';
  const command = contract.command('opening').argument('<id>');
  const given = bodyOptions(command, cli, options);
  command
    .option('--replace')
    .option('--reason <text>')
    .action((id, flags) => {
      const body = { ...(flags.replace && empty), ...given() };
      return cli.print(
        Object.keys(body).length === 0
          ? cli.intake.get(path, { id })
          : withReason(cli, flags.reason, (reason) =>
              cli.intake.put(path, { id, body: { ...body, reason } }),
            ),
        sheet,
      );
    });
};
