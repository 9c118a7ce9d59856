import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { foreignCookies, temporalUiFront } from './front.ts';

const signIn = { link: 'http://localhost:4100/sign-in', message: 'sign in first' };

const listening = async (server: Server): Promise<number> => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return address.port;
};

/** Asks the front before a UI that answers like this. */
const before = async (ui: RequestListener, isWritable = false) => {
  const behind = await listening(createServer({ maxHeaderSize: 1_048_576 }, ui));
  const port = await listening(temporalUiFront({ behind, signIn, isWritable }));
  return (path: string, init?: RequestInit) => fetch(`http://127.0.0.1:${port}${path}`, init);
};

test('the settings are changed, also where the browser would take them compressed', async () => {
  const ask = await before((req, res) => {
    const body = JSON.stringify({ Codec: { Endpoint: 'x' }, asked: req.headers['accept-encoding'] ?? null });
    res.writeHead(200, { 'content-type': 'application/json', 'content-length': body.length }).end(body);
  });
  expect(await (await ask('/api/v1/settings')).json()).toEqual({
    Codec: {
      Endpoint: 'x',
      IncludeCredentials: true,
      DefaultErrorMessage: signIn.message,
      DefaultErrorLink: signIn.link,
    },
    asked: null,
    DisableWriteActions: true,
  });
});

test('everything else passes both ways as it is: method, path, body, headers, status', async () => {
  const ask = await before((req, res) => {
    res.writeHead(409, { 'x-path': req.url, 'x-method': req.method, 'x-token': req.headers['x-csrf-token'] });
    req.pipe(res);
  }, true);
  const answer = await ask('/api/v1/settings/other?a=%20b', {
    method: 'POST',
    headers: { 'X-CSRF-TOKEN': 'abc' },
    body: '王芳',
  });
  expect([answer.status, await answer.text()]).toEqual([409, '王芳']);
  expect(Object.fromEntries(answer.headers)).toMatchObject({
    'x-path': '/api/v1/settings/other?a=%20b',
    'x-method': 'POST',
    'x-token': 'abc',
  });
});

test('the sign-in to Perennial never reaches Temporal; its own cookies do', async () => {
  const ask = await before((req, res) => {
    res.end(req.headers.cookie ?? 'none');
  });
  const told = async (cookie: string) => (await ask('/', { headers: { cookie } })).text();
  expect(await told('_csrf=1; perennial.session_token=secret.sig; user0=2')).toBe('_csrf=1; user0=2');
  expect(await told('__Secure-perennial.session_token=secret.sig')).toBe('none');
  expect(foreignCookies(undefined)).toBeUndefined();
});

test('while Temporal is away the answer is a 502, and one cut short is cut short for the browser too', async () => {
  const gone = createServer();
  const behind = await listening(gone);
  await new Promise((resolve) => gone.close(resolve));
  const port = await listening(temporalUiFront({ behind, signIn }));
  const answer = await fetch(`http://127.0.0.1:${port}/`);
  expect([answer.status, await answer.text()]).toEqual([502, 'Temporal is not ready yet\n']);

  const ask = await before((_req, res) => {
    res.writeHead(200, { 'content-length': 100 }).write('half', () => res.destroy());
  });
  await expect(ask('/').then((half) => half.text())).rejects.toThrow();
});

test('settings that are none answer a 502', async () => {
  const ask = await before((_req, res) => {
    res.end('<html>');
  });
  expect((await ask('/api/v1/settings')).status).toBe(502);
});

const ofFirstRun = { summary: 'of the first run' };
test.each([
  [
    'the memo',
    { firstRunId: 'first', memo: { fields: { summary: 's', details: 'd' } } },
    { summary: 's', details: 'd' },
  ],
  ['the first run, if an earlier release started it', { firstRunId: 'first' }, ofFirstRun],
  ['nowhere, once the first run has expired', { firstRunId: 'expired' }, undefined],
])('after continue-as-new the summary comes from %s', async (_, info, expected) => {
  const ask = await before((req, res) => {
    if (req.url?.endsWith('=expired')) return void res.writeHead(404).end();
    const latest = {
      executionConfig: {},
      workflowExecutionInfo: { execution: { runId: 'latest' }, ...info },
    };
    res.end(
      JSON.stringify(
        req.url?.endsWith('=first') ? { executionConfig: { userMetadata: ofFirstRun } } : latest,
      ),
    );
  });
  const response = await ask(
    '/api/v1/namespaces/default/workflows/migration%2Fv%2FM-1?execution.runId=latest',
  );
  expect(JSON.parse(await response.text()).executionConfig.userMetadata).toEqual(expected);
});

test('long Chinese details reach the renderer', async () => {
  const ask = await before((_, res) => res.end('rendered'));
  expect(await (await ask(`/render?content=${'库'.repeat(5_000)}`)).text()).toBe('rendered');
});

test.each([
  ['POST', 'terminate', 403],
  ['POST', 'cancel?next=/query/record', 403],
  ['POST', 'reset', 403],
  ['POST', 'signal/query', 403],
  ['DELETE', 'query/record', 403],
  ['POST', 'query/__temporal_workflow_metadata?', 200],
  ['GET', 'history', 200],
])('%s %s gets %i, unless changes are allowed', async (method, action, status) => {
  const path = `/api/v1/namespaces/default/workflows/ticket%2Fnorth%2FT-1001/${action}`;
  const statusWith = async (isWritable: boolean) =>
    (await (await before((_, res) => res.end('{}'), isWritable))(path, { method })).status;
  expect([await statusWith(false), await statusWith(true)]).toEqual([status, 200]);
});

test('the link of a workflow opens the summary of its latest run, unless it is unknown', async () => {
  const runId = crypto.randomUUID();
  const ask = await before((req, res) => {
    if (!req.url?.startsWith('/api/')) return void res.end(`page ${req.url}`);
    if (!req.url.endsWith('U-1')) return void res.writeHead(404).end();
    res.end(JSON.stringify({ workflowExecutionInfo: { execution: { runId } } }));
  });
  const link = '/namespaces/default/workflows/upgrade%2Fnorth%2FU-';
  expect(await (await ask(`${link}1`)).text()).toBe(`page ${link}1/${runId}/user-metadata`);
  expect(await (await ask(`${link}2`)).text()).toBe(`page ${link}2`);
});
