/** Behind the link that `npm start` prints: one button for each of the demo's roles. */
import { el } from './dom.ts';
import { action } from './form.ts';
import { ask, Problem } from './http.ts';
import { consoleUrl, goTo, label, show, t } from './page.ts';
import { startWith } from './start.ts';

const groups = [
  ['demo.staff', ['agent', 'lead', 'engineer', 'qa', 'project-manager']],
  ['demo.customers', ['customer', 'customer-owner']],
  ['demo.oversight', ['administrator', 'security-administrator', 'auditor']],
] as const;

const signInAs = (role: (typeof groups)[number][1][number]): HTMLElement => {
  const signIn = async (): Promise<void> => {
    await ask('POST', `/auth/demo/sign-in/${role}`);
    goTo(new URL(location.href).searchParams.get('next') ?? consoleUrl());
  };
  const choice = action(label('role', role), signIn, role === 'agent' ? '' : 'plain');
  choice.querySelector('button')?.append(el('small', {}, t(`demo.${role}`)));
  return choice;
};

if (location.hash !== '') {
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing in browsers that people use
  document.cookie = `perennial_demo=${encodeURIComponent(location.hash.slice(1))}; Path=/; SameSite=Strict`;
  history.replaceState(null, '', location.pathname);
}
addEventListener('hashchange', () => location.reload());

void startWith(async () => {
  try {
    await ask('GET', '/auth/demo/tour');
  } catch (e) {
    if (!(e instanceof Problem && e.status === 404)) throw e;
    return show(() => ({
      title: t('demo.title'),
      body: [el('p', { role: 'alert', class: 'fault' }, e.message)],
    }));
  }
  show(() => ({
    title: t('demo.title'),
    body: [
      el('p', {}, t('demo.intro')),
      ...groups.flatMap(([title, roles]) => [
        el('h2', {}, t(title)),
        el('div', { class: 'roles' }, ...roles.map(signInAs)),
      ]),
    ],
  }));
}, goTo);
