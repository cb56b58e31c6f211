/** The frame of a dialog: it holds the focus and closes on Escape or a press beside it. */
import { Dialog } from 'radix-ui';
import { type ReactNode, useId } from 'react';
import controls from '../../views/ui/controls.module.css';
import { usePainted } from '../../views/ui/use-painted.ts';

interface ModalProps {
  readonly title: string;
  /** Stands below the title, and is read out with it. */
  readonly says?: string;
  readonly className?: string | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Modal({ title, says, className = '', onClose, children }: ModalProps) {
  const id = useId();
  // The shade first: each takes a frame or two to make for the first time.
  const isShaded = usePainted(0);
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className={controls.dialogShade} />
        {isShaded && (
          <Dialog.Content
            className={`${controls.dialog} ${className}`}
            aria-describedby={says && id}
            onOpenAutoFocus={focusSoon}
          >
            <Dialog.Title className={controls.dialogTitle}>{title}</Dialog.Title>
            {says !== undefined && (
              <p id={id} className={controls.hint}>
                {says}
              </p>
            )}
            {children}
          </Dialog.Content>
        )}
      </Dialog.Portal>
    </Dialog.Root>
  );
}

const CONTROL = ':is(button, input, select, textarea):not(:disabled, [hidden], [tabindex="-1"]), [tabindex="0"]';

/** To focus lays out the page: not in the task that has built the dialog (docs/adr/0027). */
function focusSoon(event: Event): void {
  const dialog = event.target;
  if (!(dialog instanceof HTMLElement)) return;
  event.preventDefault();
  setTimeout(() => {
    for (const control of [...dialog.querySelectorAll<HTMLElement>(CONTROL), dialog]) {
      if (dialog.contains(document.activeElement)) return;
      control.focus({ preventScroll: true });
    }
  });
}
