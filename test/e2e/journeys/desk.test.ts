/** Journeys that need only the demo. They share one stack, because starting it takes longer than any of them. */
import { afterAll, beforeAll, describe } from 'vitest';
import { sharedStack } from '../desk/stack.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';

beforeAll(async () => void (await sharedStack()));
afterAll(async () => stopChecked(await sharedStack()), checkedStopMs);

describe('identity', async () => void (await import('../desk/identity.ts')));
describe('passkeys', async () => void (await import('../desk/passkey.ts')));
describe('Temporal UI', async () => void (await import('../desk/temporal-ui.ts')));
describe('tickets', async () => void (await import('../desk/ticket.ts')));
describe('email', async () => void (await import('../desk/email.ts')));
describe('ticket import', async () => void (await import('../desk/ticket-import.ts')));
describe('contract year', async () => void (await import('../desk/contract-year.ts')));
// Last: it kills the worker and changes who is on call.
describe('WeCom and paging', async () => void (await import('../desk/wecom.ts')));
