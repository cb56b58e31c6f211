/** A modal dialog: it traps the focus, closes on Escape or a press outside, and then gives the focus back. */
import { Dialog } from 'radix-ui';
import { type ReactNode, useId, useState } from 'react';
import controls from '../../../views/ui/controls.module.css';

interface ModalProps {
  readonly title: string;
  /** A description below the title, which screen readers announce with it. */
  readonly says?: string;
  readonly className?: string | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Modal({ title, says, className = '', onClose, children }: ModalProps) {
  const id = useId();
  const [opener] = useState(() => globalThis.document?.activeElement);
  // Radix would give the focus back to its trigger, and there is none.
  const returnFocus = () =>
    document.activeElement === document.body && opener instanceof HTMLElement && opener.focus({ preventScroll: true });
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className={controls.dialogShade} />

        <Dialog.Content
          className={`${controls.dialog} ${className}`}
          aria-describedby={says && id}
          onCloseAutoFocus={returnFocus}
        >
          <Dialog.Title className={controls.dialogTitle}>{title}</Dialog.Title>
          {says !== undefined && (
            <p id={id} className={controls.hint}>
              {says}
            </p>
          )}
          {children}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
