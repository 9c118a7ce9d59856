import { expect, test } from 'vitest';
import { allRecordTypes, recordTypes } from './record-types.ts';

test.each(['name', 'path', 'prefix'])('no two record types have the same %s', (key) => {
  const values = allRecordTypes.flatMap(([, type]) => type[key] ?? []);
  // Saved replies and security reviews were released with the same prefix.
  expect(values.filter((value, i) => values.indexOf(value) !== i)).toEqual(key === 'prefix' ? ['SR-'] : []);
});

const day = '2027-03-14';
const midnightInChina = Date.parse('2027-03-14T16:00:00Z');
const ann = (action, due?) => ({ action, owner: 'ann', [due === day ? 'dueOn' : 'dueAt']: due });

test.each([
  ['improvements', { state: 'open', owner: 'ann', dueOn: day }, [ann('complete', day)]],
  ['improvements', { state: 'done', owner: 'ann', dueOn: day }, []],
  ['customizations', { state: 'requested' }, [{ action: 'estimate' }]],
  [
    'customizations',
    { state: 'approved', estimate: { by: { id: 'ann' }, dueOn: day } },
    [ann('deliver', day)],
  ],
  ['customizations', { state: 'estimated', estimate: {} }, []],
  [
    'surveys',
    { closesAt: 7, invitations: [{ person: 'ann' }, { person: 'bo', answer: {} }] },
    [ann('answer', 7)],
  ],
  ['surveys', { closed: true, invitations: [{ person: 'ann' }] }, []],
  ['assessments', { state: 'delivered', findings: [{}], decisions: [{ finding: 1 }] }, []],
  [
    'assessments',
    { state: 'delivered', findings: [{}, {}], decisions: [{ finding: 1 }] },
    [{ action: 'decide', permission: 'assessment.decide' }],
  ],
  ['problems', { state: 'investigating', owner: 'ann' }, [ann('resolve')]],
  ['documents', { owner: 'ann', revisions: [{ state: 'draft' }] }, [ann('submit')]],
  ['documents', { owner: 'ann', reviewOn: day, revisions: [{ state: 'withdrawn' }] }, []],
  ['visits', { state: 'disputed', engineer: 'ann' }, [ann('report')]],
  ['remoteSessions', { state: 'stopped', engineer: 'ann' }, [ann('end')]],
  [
    'trainingSessions',
    { state: 'planned', trainer: 'ann', startsAt: 7, attendees: [{ person: 'bo' }] },
    [ann('teach', 7), { action: 'attend', owner: 'bo', dueAt: 7 }],
  ],
  [
    'regulations',
    { effectiveOn: '2027-03-15', documents: [{ owner: 'ann' }, { done: {} }] },
    [ann('update-document', midnightInChina)],
  ],
])('the tasks of %s: %j', (collection, record, tasks) => {
  expect(recordTypes[collection].tasks(record)).toEqual(tasks);
});

test('a contract year belongs to the owners of its pending obligations', () => {
  const obligations = [
    { state: 'open', owner: 'ann' },
    { state: 'done', owner: 'bo' },
  ];
  expect(recordTypes.contractYears.ownership.owners({ obligations })).toEqual(['ann']);
});
