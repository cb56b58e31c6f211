/** A link from an editor to the manual. It opens a new tab, so that the editor keeps its state. */
import { BookOpen } from 'lucide-react';
import * as strings from '#strings/manual.ts';
import { manualAddress } from '../../../prose/manual-address.ts';
import controls from '../../../views/ui/controls.module.css';
import { pageAddress } from '../browser/page-address.ts';

export function ManualLink({ page }: { readonly page: string }) {
  const address = pageAddress(manualAddress(page));
  return (
    <a className={controls.button} href={address} target="_blank" rel="noreferrer" title={strings.opensInANewTab}>
      <BookOpen size={14} aria-hidden="true" />
      {strings.manual}
    </a>
  );
}
