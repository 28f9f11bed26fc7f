/** Formats curl's output other than the body: response headers and `--write-out`. */
import { type Bytes, civilDate } from '../../../base/index.ts';
import { type HttpHead, reasonOf } from '../../gateway/httpTypes.ts';

/** Expands variables such as `%{http_code}`, and backslash escapes. */
export function writeOut(format: Bytes, status: number, received: number): Bytes {
  const code = String(status).padStart(3, '0');
  const values: Readonly<Record<string, string>> = { http_code: code, response_code: code, size_download: String(received) };
  return format
    .replace(/\\([nrt])/g, (_, letter: string) => ({ n: '\n', r: '\r', t: '\t' })[letter] ?? letter)
    .replace(/%\{(\w+)\}/g, (whole, name: string) => (Object.hasOwn(values, name) ? (values[name] ?? '') : whole))
    .replace(/%%/g, '%');
}

/**
 * Formats the status line and headers, with Date before the length as Go sends it.
 * @param wallTime ms since 1970
 */
export function printHead(head: HttpHead, wallTime: number | undefined): Bytes {
  const lines = [`HTTP/1.1 ${head.status} ${reasonOf(head.status)}`];
  for (const [name, value] of head.headers) {
    if (wallTime !== undefined && (name === 'Content-Length' || name === 'Transfer-Encoding'))
      lines.push(`Date: ${httpDate(wallTime)}`);
    lines.push(`${name}: ${value}`);
  }
  return `${lines.join('\r\n')}\r\n\r\n`;
}

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** Formats an HTTP date (RFC 9110 5.6.7). @param wallTime ms since 1970 */
function httpDate(wallTime: number): string {
  const seconds = Math.floor(wallTime / 1000);
  const days = Math.floor(seconds / 86_400);
  const two = (value: number): string => String(value).padStart(2, '0');
  const clock = [Math.floor(seconds / 3600) % 24, Math.floor(seconds / 60) % 60, seconds % 60].map(two).join(':');
  const { year, month, day } = civilDate(days);
  // 1970 began on a Thursday.
  return `${DAYS[(days + 4) % 7]}, ${two(day)} ${MONTHS[month - 1]} ${year} ${clock} GMT`;
}
