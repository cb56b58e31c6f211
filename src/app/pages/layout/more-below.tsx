/** Leads from the column to what follows the first screen. */
import { ArrowDown } from 'lucide-react';

export function MoreBelow({ children }: { readonly children: string }) {
  const go = () => {
    const after = document.querySelector('[data-after]');
    after?.querySelector<HTMLElement>('a, button, input')?.focus({ preventScroll: true });
    after?.scrollIntoView();
  };
  return (
    <button type="button" onClick={go}>
      {children}
      <ArrowDown size={14} aria-hidden="true" />
    </button>
  );
}
