import { expect, test } from 'vitest';
import { evidencedServices, relevantServices } from './relevant.ts';

const line = (included, evidence = []) => ({ included, evidence, used: 0, obligations: [] });

test('unsold services are never counted, and are listed only if they were delivered', () => {
  const services = [line(true, ['T-1']), line(true), line(false, ['CU-1']), line(false)];
  expect(evidencedServices(services)).toEqual({ done: 1, total: 2 });
  expect(relevantServices(services)).toEqual(services.slice(0, 3));
  expect(evidencedServices([line(undefined, ['T-1']), line(undefined)])).toEqual({ done: 1 });
});
