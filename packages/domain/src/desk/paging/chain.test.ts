import { expect, test } from 'vitest';
import { groupRow, personRow, rotaRow } from '../../customers/register/schema.ts';
import { pagingChain } from './chain.ts';

const at = Date.parse('2026-01-13T03:00:00+08:00');
const rota = (people: string[], more = {}) =>
  rotaRow.parse({ id: people[0], name: 'r', people, startsOn: '2026-01-05', ...more });
const group = groupRow.parse({ id: 'wms', name: 'g', lead: 'lead', members: ['m1', 'm2'] });
const staffWithout = (...absent: string[]) =>
  new Map(
    ['a', 'b', 'c', 'x', 'y', 'm1', 'm2', 'lead', 'boss']
      .filter((id) => !absent.includes(id))
      .map((id) => [
        id,
        personRow.parse({ id, name: id, manager: 'boss', roles: id === 'lead' ? ['lead'] : [] }),
      ]),
  );
const general = rota(['a', 'b', 'c']);
const own = rota(['x', 'y'], { groups: ['wms'] });

test.each<[string, Partial<Parameters<typeof pagingChain>[0]>, string]>([
  ['the person on call, the next in turn, the lead and their manager', {}, 'b c lead boss'],
  ['the assignee before the lead', { assignee: 'm2' }, 'b c m2 lead boss'],
  ["a group's own rota instead of the general one", { rotas: [general, own] }, 'y x lead boss'],
  ["never another group's rota", { rotas: [{ ...own, groups: ['dba'] }] }, 'm1 m2 lead boss'],
  [
    'everybody on call before anybody who is next',
    { rotas: [general, rota(['x', 'y'])] },
    'b y c x lead boss',
  ],
  ['past a person who cannot be reached', { staff: staffWithout('b', 'c') }, 'a lead boss'],
  [
    'the first person of a rota that has not begun',
    { rotas: [rota(['a', 'b'], { startsOn: '2027-01-01' })] },
    'a lead boss',
  ],
  ['any rota, and the leads, without a group', { rotas: [own], group: undefined }, 'y x lead'],
])('paging goes to %s', (_, given, chain) => {
  expect(pagingChain({ rotas: [general], staff: staffWithout(), group, ...given }, at).join(' ')).toBe(chain);
});
