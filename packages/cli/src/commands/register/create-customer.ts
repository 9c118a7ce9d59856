import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, unlessNotFound } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { checkOptions } from '@perennial/cli-kit/options/check';
import { standardHead } from '@perennial/domain/contracts/contract/standard';
import { newCustomer } from '@perennial/domain/customers/register/new-customer';
import { dateAt } from '@perennial/domain/time/dates';
import { registerOf } from './rows.ts';

const conflict = (message: string): CliFailure =>
  new CliFailure(exitCode.conflict, [message, t('register.nothingChanged')]);

/** Creates a new customer in one transaction, or the site or contract that an existing one lacks. Overwrites nothing. */
export const createCustomer = async (cli: Cli, options: Record<string, unknown>) => {
  const {
    id,
    name,
    site: siteId,
    siteName = name,
    timeZone,
    locale,
    reason,
    ownerName,
    ownerEmail,
    ...terms
  } = checkOptions(newCustomer, options);
  const [customers, sites] = [registerOf(cli, 'customers'), registerOf(cli, 'sites')];
  const { from = dateAt(timeZone, cli.now()) } = terms;
  const standard = standardHead({ customer: id, customerName: name, from, timeZone });
  const customer = (await customers.get(id).catch(unlessNotFound))?.body;
  const site = (await sites.get(siteId).catch(unlessNotFound))?.body;
  const contracts = (await cli.intake.get('/v1/contracts')).body.items;
  const current = contracts.find(
    (one) => one.customer === id && one.to >= from && one.from <= (terms.to ?? standard.to),
  );

  if (customer && customer.name !== name)
    throw conflict(t('register.customerTaken', { id, name: customer.name }));
  if (site && site.customer !== id)
    throw conflict(t('register.siteTaken', { site: siteId, customer: site.customer }));
  if (!current && contracts.some((one) => one.id === standard.id))
    throw conflict(t('register.contractTaken', { id: standard.id }));

  const whole = { ...terms, id, name, site: siteId, siteName, timeZone, locale, ownerName, ownerEmail, from };
  const added = customer ? undefined : (await cli.intake.post('/v1/customers', { body: whole, reason })).body;
  if (!site && !added) await sites.put({ id: siteId, name: siteName, customer: id, timeZone }, reason);
  const body = { ...terms, customer: id, from, timeZone };
  const contract =
    current ??
    added?.contract ??
    (await cli.intake.post('/v1/service-plans/contracts', { body, reason })).body;
  return {
    customer: { id, created: !customer },
    site: { id: siteId, created: !site },
    contract: { id: contract.id, from: contract.from, to: contract.to, created: !current },
  };
};
