/** Linking with tokens shaped like those of Microsoft Entra ID, which have no `email_verified`. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  type ProviderUser,
  startIdentityProvider,
  type TestProvider,
} from '../../../../testing/identity-provider.ts';
import { openPeople, type PeopleWorld, seedScope, self } from '../../../../testing/people.ts';

let idp: TestProvider;
let world: PeopleWorld;
beforeAll(async () => {
  idp = await startIdentityProvider([`${self}/auth/oidc/north.entra/callback`], { emailInToken: true });
  world = await openPeople([idp.host]);
  await world.store.secrets.put(seedScope, {
    name: 'OIDC_ENTRA',
    value: idp.clientSecret,
    reason: undefined,
  });
  await world.store.identity.providers.put(seedScope, {
    name: 'entra',
    issuer: idp.issuer,
    clientId: idp.clientId,
    clientSecret: 'secret:OIDC_ENTRA',
    emailDomains: ['vendor.example'],
    trustsMfa: true,
    active: true,
    reason: 'test',
  });
  for (const [person, email] of [['li'], ['wu'], ['zhao'], ['guest', 'guest@partner.example']] as const) {
    await world.addLogin(person, email);
    await world.grant(person, 'agent');
  }
});
afterAll(async () => {
  await world.close();
  await idp.close();
});

/** Returns the id of the person who is signed in afterwards, or why the sign-in was refused. */
const signIn = async (user: Omit<ProviderUser, 'amr'>): Promise<string> => {
  idp.user = { ...user, amr: ['pwd', 'mfa'] };
  const begun = await world.ask('GET', '/auth/oidc/north.entra');
  const { pathname, search } = await idp.visit(begun.headers.get('location') ?? '');
  const { status, cookies, json } = await world.ask('GET', `${pathname}${search}`, {
    cookies: begun.cookies,
  });
  return status === 302 ? (await world.ask('GET', '/v1/me', { cookies })).json.id : json.detail;
};

test('xms_edov links the account once; afterwards the subject decides, whatever the address', async () => {
  expect(await signIn({ sub: 'li-1', email: 'Li@vendor.example', edov: true })).toBe('li');
  expect(await signIn({ sub: 'li-1', email: 'wu@vendor.example' })).toBe('li');
  expect(await signIn({ sub: 'li-2', email: 'li@vendor.example', edov: true })).toMatch(
    /linked to another identity/,
  );
  expect(await signIn({ sub: 'zhao-1', email: 'zhao@vendor.example', edov: '1' })).toBe('zhao');
});

test.each([{}, { edov: false }, { edov: 'false' }, { edov: '0' }])(
  'an address with %j links nothing, and the refusal names the claim to add',
  async (claims) => {
    expect(await signIn({ sub: 'other', email: 'wu@vendor.example', ...claims })).toMatch(
      /not verified.*xms_edov/,
    );
    expect(
      await world.store.identity.external.accountOf('north', { issuer: idp.issuer, subject: 'other' }),
    ).toBeUndefined();
  },
);

test('xms_edov does not overrule email_verified', async () => {
  expect(await signIn({ sub: 'other', email: 'wu@vendor.example', edov: true, verified: false })).toMatch(
    /not verified/,
  );
});

test("a verified address outside the provider's domains links nothing", async () => {
  expect(await signIn({ sub: 'guest', email: 'guest@partner.example', edov: true })).toMatch(
    /The domain of the email address is not configured for this identity provider\./,
  );
});
