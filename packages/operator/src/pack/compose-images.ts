/** The default images of a Compose file, except Perennial's own. */
export const composeImages = (compose: string): string[] => {
  const withDefaults = compose.replace(/\$\{\w+:-([^}]*)\}/g, '$1');
  return [...new Set(withDefaults.match(/(?<=^ +image: )(?!perennial:)\S+$/gm))];
};
