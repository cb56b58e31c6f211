/** Opens a run or a lesson in presentation mode. */
import * as strings from '#strings/gallery.ts';
import { navigate } from '../../document/open/navigate.ts';
import { present } from '../../document/open/presenting.ts';
import { noteLink } from '../../document/open/trail.ts';

interface PresentButtonProps {
  readonly address: string;
  readonly className?: string | undefined;
}

export function PresentButton({ address, className }: PresentButtonProps) {
  return (
    <button type="button" className={className} onClick={() => presentAt(address)}>
      {strings.present}
    </button>
  );
}

function presentAt(address: string): void {
  present();
  noteLink(address);
  void navigate(address);
}
