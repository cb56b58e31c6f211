/**
 * The names that a local server answers to. Any web site can point its own name at 127.0.0.1 and then read the answers
 * (DNS rebinding), so listening on loopback is not enough. The rules are those of Vite's `server.allowedHosts`.
 */
import { isIP } from 'node:net';
import { hostname } from 'node:os';

const VARIABLE = 'LIGHTCONE_ALLOWED_HOSTS';

/** Why a request with this `Host` header is refused, or undefined if it is allowed. Browsers always send the header. */
export function hostRefusal(header: string | undefined, port: number | undefined): string | undefined {
  if (header === undefined) return undefined;
  const name = nameIn(header);
  const advice = `Open http://localhost:${port}/ on the computer that runs Lightcone.`;
  if (name === undefined) return `The Host header is not a host name.\n${advice}\n`;
  if (isAllowed(name)) return undefined;
  return `Lightcone does not serve under the name ${name}.\n${advice}\nIf the name is yours, start Lightcone again with the environment variable ${VARIABLE}=${name}\n`;
}

function isAllowed(name: string): boolean {
  // An address involves no DNS.
  if (isIP(name.replace(/^\[|\]$/g, '')) !== 0) return true;
  const machine = hostname();
  const [short = machine] = machine.split('.');
  return ['.localhost', machine, short, `${short}.local`, ...(process.env[VARIABLE]?.split(/[\s,]+/) ?? [])]
    .map(nameIn)
    .some((allowed) => (allowed?.startsWith('.') ? `.${name}`.endsWith(allowed) : name === allowed));
}

/** In lower case, and without a scheme, a port or a final dot. */
function nameIn(host: string): string | undefined {
  const url = host.includes('://') ? host : `http://${host}`;
  return URL.canParse(url) ? new URL(url).hostname.replace(/\.$/, '') || undefined : undefined;
}
