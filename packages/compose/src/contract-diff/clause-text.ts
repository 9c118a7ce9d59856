/** Translates the parts of a contract's diff that the API words in English, because the audit log stores them so. */
import { arguedFrom } from '@perennial/domain/billing/fee/rules';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { frequencies } from '@perennial/domain/contracts/obligation/rules';
import type { ContractTermsTranslate } from '@perennial/messages/contracts/contract-terms';
import type { Locale } from '@perennial/messages/translate';

type Context = { c: ContractTermsTranslate; locale: Locale; recipientName: (recipient: string) => string };

const stepText = ({ c, recipientName }: Context, text: string): string | undefined => {
  const [, at, side = '', wall, names] =
    /^(\S+)(?: (before|after))?( \(wall time\))?: (.*)$/.exec(text) ?? [];
  if (!at || !names) return undefined;
  const to = names
    .split(', ')
    .map((name) => recipientName(name.replace(' ', ':')))
    .join(' / ');
  return c('diff.step', { at: wall ? `${at} (${c('time.wall')})` : at, side, to });
};

/** Returns undefined for a value that needs no translation. */
export const clauseText = (context: Context, path: string, text: string): string | undefined => {
  const { c, locale, recipientName } = context;
  switch (path.split('/').at(-1)) {
    case 'availability': {
      const [, target, per = '', windows] = /^(\S+)% per (\w+)(,.*)?$/.exec(text) ?? [];
      const goal = target && c('diff.availability', { target, per });
      return goal && windows ? c('diff.windowsCount', { text: goal }) : goal;
    }
    case 'amount': {
      const [, percent, per = ''] = /^(\S+) % of a (\w+)'s fee$/.exec(text) ?? [];
      return percent && c('diff.share', { percent, per });
    }
    case 'bands': {
      const [, from, share] = /^(?:below|from (\S+)): (.*)$/.exec(text) ?? [];
      return share && (from ? c('diff.band', { from, share }) : c('diff.lowestBand', { share }));
    }
    case 'instalments':
    case 'every': {
      const every = [...frequencies, 'week' as const, 'once' as const].find((one) => one === text);
      return every && c(`every.${every}`);
    }
    case 'metric': {
      const id = arguedFrom.find((one) => one === text);
      return id && metrics[id].name[locale === 'en' ? 'en' : 'zh'];
    }
    case 'steps':
    case 'escalation':
      return stepText(context, text);
    case 'owner':
    case 'escalateTo':
    case 'vendor':
      return recipientName(`person:${text}`);
    default:
      return undefined;
  }
};
