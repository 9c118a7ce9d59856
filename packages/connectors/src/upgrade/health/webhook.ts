import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { shownUrl } from '../../http/target.ts';
import { fieldOf, readJson } from '../../probe/json.ts';
import type { ProbedSite } from './site.ts';

/** Expects `{"pass": true}`, `{"value": 7}` or both. `{site}` in the URL is replaced by the site's id. */
export const measureWebhook = async (address: string, site: ProbedSite): Promise<Measurement> => {
  const url = new URL(address.replaceAll('{site}', encodeURIComponent(site.id ?? '')));
  const answer = await readJson(url, site.deps);
  const [value, pass] = [fieldOf(answer, 'value'), fieldOf(answer, 'pass')];
  const measured = typeof value === 'number' || typeof value === 'string' ? String(value) : undefined;
  const said = [
    ...(measured === undefined ? [] : [`"${measured}"`]),
    ...(typeof pass === 'boolean' ? [`pass: ${pass}`] : []),
  ];
  return {
    ...(measured === undefined ? {} : { value: measured }),
    ...(typeof pass === 'boolean' ? { pass } : {}),
    ...asEvidence(msg('health.webhook', { url: shownUrl(url), result: said.length > 0 ? said : '{}' })),
  };
};
