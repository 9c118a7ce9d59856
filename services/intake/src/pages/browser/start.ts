import { el } from './dom.ts';
import { Problem } from './http.ts';
import { errorText, show, t } from './page.ts';
import { loadVendor } from './vendor.ts';

/** Runs a page; who is not signed in is sent to do so and comes back. */
export const startWith = async (
  run: () => void | Promise<void>,
  goTo: (path: string) => void,
): Promise<void> => {
  try {
    await loadVendor();
    await run();
  } catch (e) {
    if (e instanceof Problem && e.status === 401)
      return goTo(`/sign-in?next=${encodeURIComponent(location.pathname + location.search + location.hash)}`);
    show(() => ({ title: t('product'), body: [el('p', { role: 'alert', class: 'fault' }, errorText(e))] }));
  }
};
