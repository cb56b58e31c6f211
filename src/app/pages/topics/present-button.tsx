/** Opens a run or a lesson in presentation mode. */
import * as strings from '#strings/gallery.ts';
import controls from '../../../views/ui/controls.module.css';
import { openAddress } from '../../document/navigation/address.ts';
import { currentPage } from '../../document/open/page.ts';
import { present, stopPresenting } from '../../document/open/presenting.ts';

export function PresentButton({ address }: { readonly address: string }) {
  return (
    <button type="button" className={controls.button} onClick={() => presentAt(address)}>
      {strings.present}
    </button>
  );
}

async function presentAt(address: string): Promise<void> {
  history.pushState(null, '', address);
  present();
  await openAddress(false);
  if (currentPage().kind !== 'workbench') stopPresenting();
}
