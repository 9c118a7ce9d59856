/** What the forms send is what intake takes: held against its own schemas. */
import { migrationBodies } from '@perennial/domain/delivery/migration/run/commands/schema';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { formsOf } from './forms.ts';

const checklist = [
  { id: 'backup', title: 'A backup of tonight' },
  { id: 'users', title: 'Users know' },
];
const forms = formsOf(await loadConsoleMessages('en'), {
  plan: { kind: 'source', name: 'plan', label: 'Plan', initially: 'name: plan' },
  checklist,
});
const typed = {
  reason: 'month end ',
  note: '',
  ticket: 'T-1001',
  checklist: 'backup\nusers',
  plan: 'name: b',
};

test.each([
  'start',
  'pause',
  'resume',
  'throttle',
  'abort',
  'rollback',
  'finish-hypercare',
  'cutover',
  'add-issue',
] as const)('the form of %s makes a body that intake takes', (name) => {
  expect(migrationBodies[name].safeParse(forms[name].bodyOf(typed)).error?.issues).toBeUndefined();
});

test('the cut-over names every item that was ticked', () => {
  expect(forms.cutover.bodyOf(typed)).toEqual({ checklist: ['backup', 'users'] });
  expect(forms.cutover.bodyOf({})).toEqual({ checklist: [] });
});

test('an edit begins with the plan as it is, and sends its text', () => {
  expect(forms['edit-plan'].fields[0]).toMatchObject({ initially: 'name: plan' });
  expect(forms['edit-plan'].bodyOf(typed)).toEqual({ plan: 'name: b', reason: 'month end' });
});
