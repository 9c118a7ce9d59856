import { readFile } from 'node:fs/promises';

export const shippedPlans = ['erp-1.3', 'erp-1.1-compose'] as const;

/** A plan as its author wrote it, comments and all. */
export const planText = (name: (typeof shippedPlans)[number] = 'erp-1.3'): Promise<string> =>
  readFile(new URL(`../plans/${name}.yaml`, import.meta.url), 'utf8');
