import { createIntake } from '@perennial/intake/app';
import { createNotification } from '@perennial/notification/app';
import { createLogger } from '@perennial/service-kit/logger';
import { clientTypes } from '@perennial/testkit/api/client-types';
import { expect, test } from 'vitest';

// Routes only hold on to their dependencies until a request arrives.
const unused = new Proxy(() => unused, {
  get: (_, key) => (typeof key === 'symbol' ? () => [].values() : unused),
});
const deps = { store: unused, identity: unused, now: Date.now, logger: createLogger('test', 'silent') };
const apps = [createIntake({ ...deps, urls: { self: 'http://intake' } }), createNotification(deps).app];
const documents = await Promise.all(apps.map(async (app) => (await app.request('/openapi.json')).json()));

test('every successful response with a body has a schema', () => {
  const undescribed = documents
    .flatMap(({ paths }) => Object.entries(paths))
    .flatMap(([path, methods]) => Object.values(methods).map(({ responses }) => ({ path, responses })))
    .filter(({ responses }) => ![200, 201, 202].some((status) => responses[status]?.content))
    .filter(({ responses }) => !responses[204] && !responses[302]);
  expect(undescribed).toEqual([]);
});

test('the types of the API client are up to date (npm run client)', async () => {
  await expect(clientTypes(documents)).toMatchFileSnapshot('../../client/src/api.d.ts');
});
