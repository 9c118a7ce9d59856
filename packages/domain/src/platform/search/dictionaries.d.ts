/** OpenCC's dictionaries have no published types. Each is a list of the form `from to|from to`. */
declare module 'opencc-js/dict/*' {
  const pairs: string;
  export default pairs;
}

/** Each character's readings, such as `céng zēng`. The whole library would take three times the memory. */
declare module 'pinyin-pro/dist/esm/data/dict1.mjs' {
  const readings: { get(character: string): string | undefined };
  export default readings;
}
