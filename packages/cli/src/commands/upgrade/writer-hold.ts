import { locale } from '@perennial/cli-kit/language';
import { formatTime, lines } from '@perennial/cli-kit/output/format';
import type { WriterHold } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { holdText } from '@perennial/domain/upgrade/writer-hold/text';

export const writerHoldText = (site: string, hold: WriterHold): string => {
  const { period, details } = holdText(hold, locale(), (at) => formatTime(at));
  return lines(`${site}  ${period}`, ...details.map((line) => `  - ${oneLine(line)}`));
};
