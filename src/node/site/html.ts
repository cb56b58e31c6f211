/** Writes HTML in which every inserted string is text. */
import { escapeXml } from '../../core/base/xml.ts';

export interface Html {
  readonly markup: string;
}

type Inserted = string | number | Html | false | undefined | readonly Inserted[];

/** Attributes need double quotes. */
export function html(literals: TemplateStringsArray, ...values: readonly Inserted[]): Html {
  return { markup: literals.map((literal, index) => literal + markupOf(values[index])).join('') };
}

function markupOf(value: Inserted): string {
  if (value === undefined || value === false) return '';
  if (typeof value !== 'object') return escapeXml(String(value));
  return 'markup' in value ? value.markup : value.map(markupOf).join('');
}
