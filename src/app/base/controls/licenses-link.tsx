/** A link to the licence notices that the build writes (`scripts/licenses.ts`). */
import * as strings from '#strings/front.ts';
import { labFile } from '../browser/page-address.ts';

let address: string | undefined;

export function LicensesLink() {
  // The dev server bundles nothing, so it has no notices.
  if (import.meta.env.DEV) return null;
  address ??= noticesAddress();
  return (
    <a href={address} target="_blank" rel="noreferrer">
      {strings.licenses}
    </a>
  );
}

/** The lab as one HTML file carries the text inside itself. */
function noticesAddress(): string {
  const text = document.querySelector<HTMLTemplateElement>('template#lightcone-licenses')?.content.textContent;
  return text ? URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' })) : labFile('licenses.txt');
}
