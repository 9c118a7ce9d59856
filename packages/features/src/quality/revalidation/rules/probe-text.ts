/** Describes a probe to a reader who is no programmer. Headers, bodies and scripts may hold secrets, and are left out. */

import type { HealthCheck } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import { inBoth } from '../messages.ts';

type Check = Pick<HealthCheck, 'probe' | 'expect'>;

export const methodOf = ({ probe }: Check): Bilingual =>
  inBoth((t) => {
    if (probe.kind === 'http') return t('method.http', { path: probe.path.replace(/\?.*/, '') });
    return 'query' in probe ? t('method.query', { query: probe.query ?? '' }) : t('method.script');
  });

export const criterionOf = ({ probe, expect: { equals, min, max } = {} }: Check): Bilingual =>
  inBoth((t) => {
    const http = probe.kind === 'http' ? probe : undefined;
    const parts = [
      http && t('criterion.status', { status: [http.expectStatus ?? 200].flat().join('/') }),
      http?.expectText && t('criterion.text', { text: http.expectText }),
      equals !== undefined && t('criterion.equals', { value: equals }),
      min !== undefined && `≥ ${min}`,
      max !== undefined && `≤ ${max}`,
    ];
    return parts.filter(Boolean).join(' · ') || t('criterion.passes');
  });
