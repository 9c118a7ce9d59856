import { abort as en } from '../en/pages/abort.ts';
import { defineMessages, type Locale } from '../translate.ts';
import { abort as zhCN } from '../zh-CN/pages/abort.ts';

export const abortMessages = defineMessages(en, zhCN);

type CleanUp = {
  savedRows?: number | undefined;
  savedInMysql?: true | undefined;
  skipped?: readonly ('endRehearsal' | 'stopDelta' | 'discardLoad' | 'clearStaging')[] | undefined;
  keepsRows?: true | undefined;
};

/** What a migration's abort has removed, saved and left. Empty if there is nothing to say. */
export const cleanUpText = (
  locale: Locale,
  { savedRows, savedInMysql, keepsRows, skipped = [] }: CleanUp = {},
): string => {
  const t = abortMessages(locale);
  const table = savedInMysql ? 'perennial_removed_rows' : 'perennial.discarded_row';
  return [
    ...(savedRows === undefined ? [] : [t('removed')]),
    ...(savedRows ? [t('saved', { rows: savedRows, table })] : []),
    ...(keepsRows ? [t('kept')] : []),
    ...skipped.map((step) => t(`left.${step}`)),
  ].join(locale === 'en' ? ' ' : '');
};
