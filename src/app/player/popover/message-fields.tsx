/** A message's fields as a small table. If the table is abridged, a collapsed section has the whole message. */
import { moreValues, value as valueTitle } from '#strings/event-details.ts';
import * as strings from '#strings/popover.ts';
import { hasLargeInteger, isJsonList, isJsonObject, stringifyExact } from '../../../analysis/programs/exact-json.ts';
import { abridged } from '../../../core/base/words.ts';
import type { Json } from '../../../core/model/scenario.ts';
import controls from '../../../views/ui/controls.module.css';
import { CollapsedSection } from './rare.tsx';
import styles from './target-popover.module.css';

const MAX_ROWS = 10;
const LONGEST_VALUE = 100;

interface MessageFieldsProps {
  readonly address: string;
  readonly type: string;
  readonly payload: Json;
}

export function MessageFields({ address, type, payload }: MessageFieldsProps) {
  const fields = isJsonObject(payload)
    ? Object.entries(payload)
    : payload === null
      ? []
      : [[valueTitle, payload] as const];
  const rows = [
    [strings.messageType, type] as const,
    [strings.messageAddress, address] as const,
    ...fields.slice(0, MAX_ROWS),
  ];
  if (fields.length > MAX_ROWS) rows.push(['…', moreValues(fields.length - MAX_ROWS)]);
  const isCut = fields.length > MAX_ROWS || fields.some(([, value]) => valueText(value).length > LONGEST_VALUE);
  return (
    <>
      <table className={styles.fields} aria-label={strings.messageFields}>
        <tbody>
          {rows.map(([name, value], index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a field can have the first row's name
            <tr key={index}>
              <th scope="row">{name}</th>
              <td>{abridged(valueText(value), LONGEST_VALUE)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {isCut && (
        <CollapsedSection title={strings.messageContent}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
          <section className={controls.payload} tabIndex={0} aria-label={strings.messageContent}>
            {stringifyExact(payload, 1)}
          </section>
        </CollapsedSection>
      )}
    </>
  );
}

function valueText(value: Json | undefined): string {
  if (value === null || value === undefined) return '–';
  if (isJsonList(value)) return `[${value.map(valueText).join(', ')}]`;
  if (!isJsonObject(value)) return value === '' || hasLargeInteger(value) ? stringifyExact(value) : String(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${valueText(field)}`);
  return `{${fields.join(', ')}}`;
}
