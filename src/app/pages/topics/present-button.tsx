/** Opens a run or a lesson in presentation mode. */
import * as strings from '#strings/gallery.ts';
import controls from '../../../views/ui/controls.module.css';
import { navigate } from '../../document/open/navigate.ts';
import { present } from '../../document/open/presenting.ts';
import { noteLink } from '../../document/open/trail.ts';

export function PresentButton({ address }: { readonly address: string }) {
  return (
    <button type="button" className={controls.button} onClick={() => presentAt(address)}>
      {strings.present}
    </button>
  );
}

function presentAt(address: string): void {
  present();
  noteLink(address);
  void navigate(address);
}
