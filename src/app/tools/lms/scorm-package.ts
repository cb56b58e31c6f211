/** A SCORM 1.2 package: a page and the manifest that tells an LMS about it, as a zip. */
import { strToU8, Zip, ZipDeflate } from 'fflate';
import { escapeXml } from '../../../core/base/xml.ts';

/** Bytes that are compressed between two yields: a few milliseconds of work. */
const CHUNK_BYTES = 128 * 1024;

/** A task for the scheduler. `id` is alphanumeric, and stable for the same lesson. */
export function* scormPackage(title: string, id: string, page: string): Generator<undefined, Blob> {
  const files = [
    ['imsmanifest.xml', manifest(title, id)],
    ['index.html', page],
  ] as const;
  const parts: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((error, data) => {
    if (error) throw error;
    parts.push(new Uint8Array(data));
  });
  for (const [name, text] of files) {
    const file = new ZipDeflate(name);
    zip.add(file);
    const bytes = strToU8(text);
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
      file.push(bytes.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= bytes.length);
      yield;
    }
  }
  zip.end();
  return new Blob(parts, { type: 'application/zip' });
}

function manifest(title: string, id: string): string {
  const shown = escapeXml(title);
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="lightcone-${id}" version="1.0"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${shown}</title>
      <item identifier="lesson" identifierref="page" isvisible="true">
        <title>${shown}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
    </resource>
  </resources>
</manifest>
`;
}
