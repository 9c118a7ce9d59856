import { registerId } from '../../register/id.ts';
import { credential, defineKind } from '../kind.ts';

export const widgetKind = defineKind('widget', { customer: registerId }, { signingKey: credential });
