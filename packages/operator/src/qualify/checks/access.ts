import { operatorScope } from '../../vendor/with-store.ts';
import { type Check, clientOf, outcomeOf } from '../context.ts';
import { addKey, addPerson, reason } from '../scratch.ts';

export const checkAccess: Check<'access'> = async (context, observe) => {
  const anonymous = clientOf(context);
  const { api, email, password } = await addPerson(context, 'agent');
  observe('signedIn', await outcomeOf(api.get('/v1/tickets')));
  observe('anonymous', await outcomeOf(anonymous.get('/v1/tickets')));
  const signIn = (typed: string) =>
    anonymous.post('/auth/sign-in/email', { body: { email, password: typed } });
  observe('wrongPassword', await outcomeOf(signIn(`${password}-wrong`)));
  observe('passwordOnly', 'token' in (await signIn(password)));
  observe('wrongRole', await outcomeOf(api.get('/v1/audit/events')));
  const key = await addKey(context, 'agent');
  await context.store.keys.revoke(operatorScope(context.tenant), key.id, reason);
  observe('revokedKey', await outcomeOf(key.api.get('/v1/tickets')));
};
