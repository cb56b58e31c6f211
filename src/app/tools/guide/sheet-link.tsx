/** The link to a protocol's blank sheet, if its gallery has one. */
import * as strings from '#strings/sheet.ts';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';

interface SheetLinkProps {
  readonly protocol: string;
  readonly runs: readonly { readonly path: string }[];
  /** Another protocol's sheet, as PROTOCOL/PATH. */
  readonly borrowed?: string | undefined;
  readonly className?: string | undefined;
}

export function SheetLink({ protocol, runs, borrowed, className }: SheetLinkProps) {
  if (!borrowed && !runs.some(({ path }) => path === BLANK_SHEET)) return null;
  return (
    <a className={className} href={`#/${borrowed ?? `${protocol}/${BLANK_SHEET}`}`}>
      {strings.drawYourOwn}
    </a>
  );
}
