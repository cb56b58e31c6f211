/** A modal dialog: it traps the focus, and closes on Escape or a press outside. */
import { Dialog } from 'radix-ui';
import { type ReactNode, useId } from 'react';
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
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className={controls.dialogShade} />

        <Dialog.Content className={`${controls.dialog} ${className}`} aria-describedby={says && id}>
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
