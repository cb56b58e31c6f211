/** The link as a QR code. Share is loaded ahead of need, and this only when it opens. */

import { MAX_QR_CHARACTERS, QrCode } from '../../base/controls/qr-code.tsx';

export function LinkCode({ link }: { readonly link: string }) {
  return link.length <= MAX_QR_CHARACTERS && <QrCode text={link} />;
}
