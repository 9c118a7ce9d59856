/** Whoever is not signed in, or no longer, signs in and comes back to where they were. */
export const toSignIn = (): void => {
  const here = `${location.pathname}${location.search}${location.hash}`;
  location.assign(`/sign-in?next=${encodeURIComponent(here)}`);
};
