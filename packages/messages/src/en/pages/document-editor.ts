export const documentEditor = {
  'view': 'Editing mode',
  'form': 'Form',
  'yaml': 'YAML (advanced)',
  'source': '{name} (YAML)',
  'unreadable':
    'The form cannot show this text: it has a syntax error, or uses a notation that the form lacks. Nothing was changed. Continue in the YAML view.',
} as const;
