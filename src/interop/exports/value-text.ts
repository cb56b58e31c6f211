import type { Json } from '../../core/model/scenario.ts';

/** A value of a step's detail in a label. Most are words and numbers; a ballot is an object. */
export function valueText(value: Json): string {
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
