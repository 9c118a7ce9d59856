/** The webhook of Prometheus Alertmanager (version 4) and of Grafana (version 1). Neither retries a 4xx, so no text is too long. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { shorten } from '../../text/rules.ts';

const texts = z
  .record(z.string(), z.string())
  .nullish()
  .transform((given) => given ?? {});
const instant = z.iso.datetime({ offset: true });
const url = z.string().nullish();

const digest = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 32);

export const alert = z
  .object({
    status: z.enum(['firing', 'resolved']),
    fingerprint: z.string().nullish(),
    startsAt: instant,
    endsAt: instant.nullish(),
    labels: texts,
    annotations: texts,
    generatorURL: url,
    dashboardURL: url,
    panelURL: url,
    valueString: z.string().nullish(),
  })
  .transform((given) => {
    const { labels } = given;
    const fingerprint = given.fingerprint || digest(Object.entries(labels).sort());
    return {
      ...given,
      fingerprint: fingerprint.length > 100 ? digest(fingerprint) : fingerprint,
      site: shorten(labels.site?.trim().toLowerCase() ?? '', 100),
      name: labels.alertname?.trim() || 'Alert',
      startedAt: Date.parse(given.startsAt),
    };
  });
export type Alert = z.output<typeof alert>;

/** The alerts are parsed one by one, so that a malformed one does not keep the others out. */
export const alertGroup = z.looseObject({
  version: z.enum(['4', '1']),
  status: z.string().nullish(),
  alerts: z.array(z.unknown()),
  truncatedAlerts: z.int().min(0).nullish(),
});
