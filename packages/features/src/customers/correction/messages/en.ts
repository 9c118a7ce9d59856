export const errors = {
  'correction.notSigned':
    '{report} is not a finalised report of this contract. Give its period, or the number of an annual review.',
  'correction.replaced': '{report} has been corrected by {other}. Correct that one instead.',
  'correction.nothingDiffers': 'The figures of {report} still hold, so there is nothing to correct.',
} as const;
