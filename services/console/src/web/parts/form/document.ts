/** A chosen JSON or YAML file with its media type, which browsers do not know for YAML. */
export const documentOf = (file: File): Blob =>
  new Blob([file], { type: /\.json$/i.test(file.name) ? 'application/json' : 'application/yaml' });
