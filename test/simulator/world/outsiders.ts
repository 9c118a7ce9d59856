/** The readers that have no account: the customers' webhooks, and the contact of one site. */
import { markerWord } from '../markers.ts';
import { noteMarkers } from '../perform/tally.ts';
import { signInByCode } from './accounts.ts';
import { call } from './client.ts';
import { putRows } from './found.ts';
import { addPerson, founderOf, type Vendor, type World } from './model.ts';

export const addWebhooks = async (world: World, vendor: Vendor, host: string): Promise<void> => {
  const rows = vendor.customers.map(({ id }) => ({
    id,
    customer: id,
    url: `http://${host}/${vendor.id}/${id}`,
  }));
  await putRows(world, vendor, 'webhooks', rows);
};

/** Only the second plant lists her. A third has no tickets, so nothing should show her its name. */
export const addSiteContact = async (world: World, vendor: Vendor): Promise<void> => {
  const [customer, site, otherSite] = ['kh-1', 'kh-1-b', 'kh-1-c'];
  const contact = { name: '宋琳', email: `plant@${customer}.${vendor.id}.example` };
  const otherName = `瑞康医疗器械三厂 ${markerWord(0)}`;
  noteMarkers(world, otherName, {
    author: founderOf(vendor),
    typedInto: "a site's name",
    isInternal: false,
    customers: [customer],
    site: otherSite,
    tickets: [],
  });
  await putRows(world, vendor, 'sites', [
    { id: site, name: '瑞康医疗器械二厂', customer, contacts: [contact] },
    { id: otherSite, name: otherName, customer },
  ]);
  const person = addPerson(vendor, { id: '', ...contact, customer });
  person.sites = [site];
  await signInByCode(world, person);
  person.id = (await call<{ id: string }>(world, person, '/v1/me')).id;
};
