/** A button for a menu, whose code may be lazy-loaded when it is first opened. */

import { ChevronDown } from 'lucide-react';
import { type ComponentType, type ReactNode, type RefObject, useRef, useState } from 'react';
import * as strings from '#strings/controls.ts';
import controls from '../../../views/ui/controls.module.css';
import { FailureBoundary } from './failure-boundary.tsx';
import styles from './menu-button.module.css';

export interface MenuProps {
  /** The button: it also closes the menu, and gets the focus back. */
  readonly opener: RefObject<HTMLButtonElement | null>;
  readonly onClose: () => void;
}

interface MenuButtonProps {
  /** The accessible name, if the button's text is not enough. */
  readonly name?: string;
  readonly opens?: 'menu' | 'dialog';
  readonly className: string | undefined;
  readonly Menu: ComponentType<MenuProps>;
  readonly children: ReactNode;
}

export function MenuButton({ name, opens = 'menu', className, Menu, children }: MenuButtonProps) {
  const [open, setOpen] = useState(false);
  const trigger = useRef<HTMLButtonElement>(null);
  return (
    <span className={styles.place}>
      <button
        ref={trigger}
        type="button"
        className={className}
        aria-label={name}
        title={name}
        aria-haspopup={opens}
        aria-expanded={open}
        onClick={() => setOpen(!open)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
          event.preventDefault();
          setOpen(true);
        }}
      >
        {children}
      </button>
      {open && (
        <FailureBoundary what={strings.menu} onFail={() => setOpen(false)}>
          <Menu opener={trigger} onClose={() => setOpen(false)} />
        </FailureBoundary>
      )}
    </span>
  );
}

export function LabelledMenu({ label, Menu }: { readonly label: string } & Pick<MenuButtonProps, 'Menu'>) {
  return (
    <MenuButton className={controls.button} Menu={Menu}>
      {label}
      <ChevronDown size={14} aria-hidden="true" />
    </MenuButton>
  );
}
