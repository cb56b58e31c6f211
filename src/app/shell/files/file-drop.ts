/** Opens files that are dropped anywhere on the page, and text that is pasted outside any field, unless the target does. */
import { clearNotUtf8 } from '../../../store/not-utf8.ts';
import { useListener } from '../../../views/ui/use-listener.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';

export function useFileDrops(): void {
  const onOver = (event: DragEvent) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  };
  const onDrop = (event: DragEvent) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    clearNotUtf8();
    if (event.defaultPrevented) return;
    event.preventDefault();
    // Folder entries are available only during the event.
    const entries = [...(event.dataTransfer?.items ?? [])].map((item) => item.webkitGetAsEntry());
    void import('./open-files.ts').then(({ openDropped }) => openDropped(files, entries));
  };
  const onPaste = ({ target, clipboardData, defaultPrevented }: ClipboardEvent) => {
    const text = clipboardData?.getData('text');
    const isInField = target instanceof Element && target.closest('input, textarea, [contenteditable]');
    if (text && !isInField && !defaultPrevented)
      void import('./open-files.ts').then(({ openPasted }) => openPasted(text));
  };
  useListener('paste', !EMBEDDED && onPaste);
  useListener('dragover', !EMBEDDED && onOver);
  useListener('drop', !EMBEDDED && onDrop);
}
