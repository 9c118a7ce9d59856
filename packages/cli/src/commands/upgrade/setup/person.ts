import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, usage } from '@perennial/cli-kit/failure';
import { freeId } from '@perennial/domain/customers/register/free-id';
import { registerOf } from '../../register/rows.ts';
import { ask, choose, type Options, readSetup, u } from './ask.ts';

const yearMs = 365 * 86_400_000;

/** Adds whichever of the person, the role and the invitation is missing, so an interrupted run can be repeated. */
export const addSigner = async (cli: Cli, options: Options): Promise<void> => {
  const { intake } = cli;
  const { steps, customers } = await readSetup(cli);
  const role = await ask(cli, options, 'role');
  // A lead could add the person, but not the role.
  if (!steps.some(({ step, permitted }) => step === role && permitted))
    throw new CliFailure(exitCode.auth, [u('waitsFor', { role: 'administrator' })]);
  const customer =
    role === 'customer-owner' ? (await choose(cli, options, 'customer', customers)).id : undefined;
  const name = await ask(cli, options, 'name');
  const email = await ask(cli, options, 'email');
  const people = (await intake.get('/v1/people/overview')).body.items;
  const known = people.find((one) => one.email?.toLowerCase() === email.toLowerCase());
  if (known && (known.name !== name || known.customer !== customer))
    throw usage(u('otherPerson', { email, name: known.name }));
  const hasRole = known?.roles.some((grant) => grant.role === role);
  // Such an owner gets the role by acknowledging a notice in the invitation.
  const enrolsAlone = customer && !options.trained && (await intake.get('/v1/me')).body.confirmByMail;
  const trained = enrolsAlone ? undefined : await ask(cli, options, 'trained');

  const id = known?.id ?? freeId(email.split('@')[0] ?? '', 'person', people);
  const reason = u('reason');
  if (!known) await registerOf(cli, 'people').put({ id, name, customer, contacts: { email } });
  if (enrolsAlone && !hasRole)
    await intake.post('/v1/customers/{id}/people/{person}', {
      id: customer,
      person: id,
      body: { isOwner: true, reason },
    });
  const invited = !known || known.status === 'uninvited';
  if (invited) await intake.post('/v1/people/{id}/invite', { id, body: { reason } });
  if (!enrolsAlone && !hasRole) {
    const date = new Date(`${trained}T00:00`).toISOString();
    const expiresAt = new Date(cli.now() + yearMs).toISOString();
    await intake.post('/v1/training', {
      body: { person: id, course: 'signing', version: '1', date, expiresAt },
    });
    await intake.post('/v1/people/{id}/roles', { id, body: { role, expiresAt, reason } });
  }
  cli.printResult({ id, role, invited }, () =>
    invited ? u('invited', { name, email }) : u('saved', { name }),
  );
};
