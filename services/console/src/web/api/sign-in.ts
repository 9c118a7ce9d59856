/** Redirects to the sign-in page, which returns to the current URL. */
export const toSignIn = (): void => {
  const here = `${location.pathname}${location.search}${location.hash}`;
  location.assign(`/sign-in?next=${encodeURIComponent(here)}`);
};
