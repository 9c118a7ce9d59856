export const register = {
  'register.importInterrupted':
    'The import failed after its first {stored} rows were stored. {cause} Import the same file again to complete it.',
  'register.changedDuringImport': '{register}/{id} was changed during the import. Import the file again.',
  'register.customerOrStaff':
    'By their role or address this person belongs to a customer, but none is given. Give the customer, or a staff role if they are your colleague.',
  'register.unknownReference': '{id} does not exist in {register}. Add it first.',
  'register.unknownReferences': 'Some rows refer to records that do not exist.',
  'register.cellNotJson': 'The cell is not valid JSON: {detail}',
  'register.scientificNotation':
    '{text} has lost digits to scientific notation. Format the column as text, and enter the value again.',
  'register.duplicate': '{id} already appears at {place}.',
  'register.ambiguous': '"{text}" is the name of several {register}. Use one of the IDs: {ids}.',
  'register.unknownRole': '"{text}" is not a role, and no contract escalates to it. Roles: {roles}.',
  'register.unknownCode': '{text} does not exist in {register}. Add it first. {hint}',
  'register.rowList': 'Write a list of rows, each beginning with `- id:`.',
  'register.addressIgnored':
    'The column "地址" (address) was ignored, because this register stores no street address.',
  'register.notXlsx':
    'This is not an .xlsx file, or it has a password. Save the sheet as .xlsx or .csv without one.',
  'register.unknown': 'The register {name} does not exist. Available: {names}.',
  'register.notFound': '{id} does not exist in {register}.',
  'register.notDeletable':
    'Rows of {register} cannot be deleted, because other records refer to them. Change the row instead.',
} as const;
