/** The link to a protocol's blank sheet, if its gallery has one. */
import * as strings from '#strings/sheet.ts';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';

interface SheetLinkProps {
  readonly protocol: string;
  readonly runs: readonly { readonly path: string }[];
  readonly className?: string | undefined;
}

export function SheetLink({ protocol, runs, className }: SheetLinkProps) {
  if (!runs.some(({ path }) => path === BLANK_SHEET)) return null;
  return (
    <a className={className} href={`#/${protocol}/${BLANK_SHEET}`}>
      {strings.drawYourOwn}
    </a>
  );
}
