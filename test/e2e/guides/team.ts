/** The people whom the guides to migrations and upgrades need, and one customer whose notice period is a second. */
import { openReader } from './reader.ts';

export const staffTeam = async (reader, sites) => {
  const { admin } = reader;
  await reader.write('customers.csv', 'id,name\nacme,Acme\n');
  await reader.write('sites.csv', ['id,name,customer', ...sites.map((id) => `${id},${id},acme`)].join('\n'));
  const contract = await admin.json('contract example');
  await reader.write('contract.json', JSON.stringify({ ...contract, changeNotice: { feature: '1s' } }));
  await admin.shell(`perennial register import customers customers.csv
    perennial register import sites sites.csv
    perennial contract apply contract.json --reason signed`);
  return {
    lead: await reader.hire('li-wei', 'lead'),
    qa: await reader.hire('sun-qian', 'qa'),
    owner: await reader.hire('ma-li', 'customer-owner', '--customer acme'),
  };
};

export const openTeam = async (journey, sites) => {
  const reader = await openReader(journey);
  const { admin } = reader;
  await reader.found(
    await admin.shell(
      'perennial init --small-team --vendor huaxin --name 华信 --admin-name 张敏 --admin-email zhang.min@huaxin.example',
    ),
  );
  await admin.signIn();
  return { reader, ...(await staffTeam(reader, sites)) };
};
