let isOptional = false;

export const setOptionalReasons = (value = false): void => {
  isOptional = value;
};

/** The `optional` of a reason field, in a form that changes the vendor's own records or settings. */
export const isReasonOptional = (): boolean => isOptional;
