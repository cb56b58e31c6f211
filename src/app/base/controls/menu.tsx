/** The menu of a `MenuButton`. It is not modal and not in a portal, so screen readers still see the page. */
import { DropdownMenu } from 'radix-ui';
import type { ReactNode } from 'react';
import styles from './menu.module.css';
import type { MenuProps } from './menu-button.tsx';

interface Props extends MenuProps {
  readonly name: string;
  readonly side: 'top' | 'bottom';
  readonly children: ReactNode;
}

export function Menu({ name, side, opener, onClose, children }: Props) {
  return (
    <DropdownMenu.Root open modal={false} onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span className={styles.anchor} aria-hidden="true" />
      </DropdownMenu.Trigger>
      <DropdownMenu.Content
        className={styles.menu}
        side={side}
        align="end"
        sideOffset={8}
        collisionPadding={8}
        aria-label={name}
        aria-labelledby={undefined}
        tabIndex={0} // focusable, because a tall menu scrolls
        onInteractOutside={(event) => {
          if (event.target instanceof Node && opener.current?.contains(event.target)) event.preventDefault();
        }}
        onCloseAutoFocus={(event) => {
          event.preventDefault();
          // The chosen item may have moved the focus.
          if (document.activeElement === document.body) opener.current?.focus();
        }}
      >
        {children}
      </DropdownMenu.Content>
    </DropdownMenu.Root>
  );
}

interface MenuItemProps {
  readonly title: ReactNode;
  /** Below the title. */
  readonly hint?: string | undefined;
  readonly disabled?: boolean;
  readonly onSelect: (event: Event) => void;
}

export function MenuItem({ title, hint, ...item }: MenuItemProps) {
  return (
    <DropdownMenu.Item className={styles.item} {...item}>
      {title}
      {hint !== undefined && <span className={styles.hint}>{hint}</span>}
    </DropdownMenu.Item>
  );
}
