/** A button that opens the browser's file dialog. */
import { type ComponentProps, useRef } from 'react';
import { clearNotUtf8 } from '../../../store/not-utf8.ts';
import { Button } from './button.tsx';

interface FilePickerProps extends Pick<ComponentProps<'input'>, 'accept' | 'multiple' | 'disabled' | 'aria-label'> {
  /** Gets at least one file. */
  readonly onFiles: (files: readonly File[]) => unknown;
  /** Chooses all files of a folder. */
  readonly folder?: boolean;
  readonly children: string;
}

export function FilePicker({ onFiles, disabled, folder, children, ...inputProps }: FilePickerProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button disabled={disabled} onClick={() => input.current?.click()}>
        {children}
      </Button>
      <input
        aria-label={children}
        {...inputProps}
        // React's types lack `webkitdirectory`.
        {...(folder ? { webkitdirectory: '', multiple: true } : {})}
        ref={input}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          // Otherwise choosing the same file again would not be a change.
          currentTarget.value = '';
          if (files.length === 0) return;
          clearNotUtf8();
          onFiles(files);
        }}
      />
    </>
  );
}
