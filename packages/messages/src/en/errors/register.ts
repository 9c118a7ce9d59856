export const register = {
  'register.importInterrupted':
    'The import failed after its first {stored} rows were stored. {cause} Import the same file again to complete it.',
  'register.changedDuringImport': '{register}/{id} was changed during the import. Import the file again.',
  'register.unknownReference': '{id} does not exist in {register}. Add it first.',
  'register.unknownReferences': 'Some rows refer to records that do not exist.',
} as const;
